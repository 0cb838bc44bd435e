# Fixed limits from Azure's naming rules, which the provider checks only during the apply.
# tests/e2e/check/run_fixed_limits.py has a value on each side of each limit.

must_hold "windows-computer-name" {
  targets   = ["azurerm_windows_virtual_machine.name"]
  severity  = "warning"
  when      = new.computer_name == null
  condition = length(value) <= 15
  message   = "without `computer_name`, the name of a Windows machine can have at most 15 characters"
}
