servers = {
  web = { disk = 80 }
  db  = { size = 200 }
}
