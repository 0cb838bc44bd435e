# Enough for moto to load a service on a busy machine, but less than a read that waits for an absent object takes.
preflight {
  request_timeout = "15s"
  timeout         = "5m"
}
