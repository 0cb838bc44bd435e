servers = {
  web = { disk = 20 }
}
