-- A user's session in the project of run_neovim.py, through the functions that Neovim's default mappings call.

local function wait(what, condition)
  if not vim.wait(20000, condition, 10) then
    error(('timed out: %s\n%s'):format(what, vim.inspect(vim.diagnostic.get())), 2)
  end
end

local function same(actual, expected)
  if not vim.deep_equal(actual, expected) then
    error(('expected %s, got %s'):format(vim.inspect(expected), vim.inspect(actual)), 2)
  end
end

local function text(buffer)
  return table.concat(vim.api.nvim_buf_get_lines(buffer or 0, 0, -1, true), '\n')
end

local function has(part, buffer)
  return text(buffer):find(part, 1, true) ~= nil
end

local function edit(name)
  vim.cmd.edit(name)
  wait('the server attaches to ' .. name, function() return #vim.lsp.get_clients({ bufnr = 0 }) == 1 end)
  return vim.api.nvim_get_current_buf()
end

local function go_to(pattern)
  assert(vim.fn.search(pattern, 'cw') > 0, pattern)
end

local function type_keys(keys)
  vim.api.nvim_feedkeys(vim.keycode(keys), 'ntx', false)
end

local function diagnostic(code, buffer)
  return vim.iter(vim.diagnostic.get(buffer)):find(function(one) return one.code == code end)
end

-- The text of the floating window that `open` opens.
local function floating(open)
  local window
  open()
  wait('a window opens', function()
    window = vim.iter(vim.api.nvim_list_wins()):find(function(one) return vim.api.nvim_win_get_config(one).relative ~= '' end)
    return window ~= nil
  end)
  local shown = text(vim.api.nvim_win_get_buf(window))
  vim.api.nvim_win_close(window, true)
  return shown
end

local function listed(request)
  local items
  request({ on_list = function(list) items = list.items end })
  wait('a list arrives', function() return items ~= nil end)
  return items
end

local function hint_labels()
  return vim.tbl_map(function(one) return one.inlay_hint.label end, vim.lsp.inlay_hint.get({ bufnr = 0 }))
end

local function completions()
  local client = vim.lsp.get_clients()[1]
  local params = vim.lsp.util.make_position_params(0, client.offset_encoding)
  params.position.character = params.position.character + 1
  return vim.tbl_map(function(item) return item.label end, client:request_sync('textDocument/completion', params, 20000).result.items)
end

local status
vim.lsp.config('pravoc', { on_exit = function(code) status = code end })

-- A leak, with its path, after characters that are wider than one unit.
local app = edit('app/main.tf')
wait('the leak is reported', function() return diagnostic('ephemeral-in-resource', app) ~= nil end)
local leak = diagnostic('ephemeral-in-resource', app)
same(vim.api.nvim_buf_get_text(app, leak.lnum, leak.col, leak.end_lnum, leak.end_col, {}), { 'var.key' })
go_to('var\\.key')
local shown = floating(vim.diagnostic.open_float)
assert(shown:find('1. `var.', 1, true) and shown:find('into attribute `input`', 1, true), shown)

-- Typing fixes it without a save, and undo brings it back.
type_keys('C"😀"<Esc>')
wait('the leak is cleared', function() return diagnostic('ephemeral-in-resource', app) == nil end)
type_keys('u')
wait('the leak is back', function() return diagnostic('ephemeral-in-resource', app) ~= nil end)
type_keys('<C-r>')

-- Hover, hints and navigation.
local main = edit('live/main.tf')
go_to('var\\.\\zstoken')
shown = floating(vim.lsp.buf.hover)
assert(shown:find('string') and shown:find('phemeral'), shown)
wait('hints are shown', function() return vim.list_contains(hint_labels(), 'ephemeral') end)
same(listed(vim.lsp.buf.definition)[1].lnum, 1)
go_to('^  \\zskey')
same(vim.fn.fnamemodify(listed(vim.lsp.buf.definition)[1].filename, ':.'), 'app/main.tf')
go_to('"\\zsold')
same(#listed(function(options) vim.lsp.buf.references(nil, options) end), 2)
assert(#listed(vim.lsp.buf.document_symbol) >= 4)
assert(#listed(function(options) vim.lsp.buf.workspace_symbol('probe', options) end) == 1)
go_to('upper(\\zs')
assert(floating(vim.lsp.buf.signature_help):find('upper(', 1, true))

-- Completion in a half-typed line.
type_keys('Gooutput "b" {<CR>value = terraform_data.old.<Esc>')
assert(vim.list_contains(completions(), 'output'), vim.inspect(completions()))
type_keys('aid<CR>}<Esc>')

-- Rename: a resource gets a `moved` block, and a variable changes in its callers.
go_to('"\\zsold')
vim.lsp.buf.rename('new')
wait('the resource is renamed', function() return has('terraform_data.new.id') end)
assert(text():find('moved {%s+from = terraform_data.old%s+to%s+= terraform_data.new%s+}'), text())
edit('app/main.tf')
go_to('"\\zskey')
vim.lsp.buf.rename('secret')
wait('the argument is renamed', function() return text(main):find('secret%s+= "Bearer') ~= nil end)

-- Formatting.
edit('live/main.tf')
type_keys('Golocals {<CR>a=1<CR>}<Esc>')
vim.lsp.buf.format({ timeout_ms = 20000 })
assert(has('locals {\n  a = 1\n}') and has('  secret = "Bearer'), text())

-- A code action in a file with CRLF and a byte order mark.
local windows = edit('live/windows.tf')
wait('the local value is unused', function() return diagnostic('unused-local', windows) ~= nil end)
go_to('spare')
vim.lsp.buf.code_action({ apply = true, filter = function(action) return action.title:find('^Ignore') ~= nil end })
wait('the warning is ignored', function() return has('pravoc:ignore', windows) and diagnostic('unused-local', windows) == nil end)
vim.cmd('silent write')
same(vim.fn.readblob('live/windows.tf'), '\u{feff}locals {\r\n  # pravoc:ignore unused-local\r\n  spare = "é"\r\n}\r\n')

-- A file that is created outside of the editor.
type_keys('Gooutput "c" { value = var.later }<Esc>')
wait('the variable is missing', function() return #vim.diagnostic.get(windows) > 0 end)
vim.fn.writefile({ 'variable "later" {}' }, 'live/later.tf')
wait('the new file is seen', function() return #vim.diagnostic.get(windows) == 0 end)

-- A specification, in the same server.
local spec = edit('spec/main.cue')
wait('the leak is reported', function() return #vim.diagnostic.get(spec) > 0 end)
go_to('token\\.\\zsvalue')
assert(floating(vim.lsp.buf.hover):find('#SecretEnv'))
go_to('^pet')
vim.lsp.buf.rename('dog')
wait('the resource is renamed', function() return has('$from: "pet"') end)

local clients = vim.lsp.get_clients()
same(#clients, 1)
clients[1]:stop()
wait('the server exits', function() return status ~= nil end)
same(status, 0)
print('session complete')
