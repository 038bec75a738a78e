-- Says which capture of tree-sitter each place of each sample has: $FROM has the samples, $TO gets the captures.
local function read(name) return table.concat(vim.fn.readfile(name), '\n') end

local ts = vim.treesitter
if vim.fn.has('nvim-0.9') == 1 then
  ts.language.add('dlk', { path = vim.env.PARSER })
else
  ts.require_language('dlk', vim.env.PARSER)
end
local query = (ts.query.parse or ts.parse_query)('dlk', read('tree-sitter/queries/highlights.scm'))

local marks = {}
for _, sample in ipairs(vim.fn.json_decode(read(vim.env.FROM))) do
  local root = ts.get_string_parser(sample.text, 'dlk'):parse()[1]:root()
  assert(not root:has_error(), sample.file .. ' does not parse')
  local captures = {}
  for id, node in query:iter_captures(root, sample.text, 0, -1) do
    local line, from, _, to = node:range()
    for column = from + 1, to do
      local place = (line + 1) .. ':' .. column
      captures[place] = (captures[place] or '') .. query.captures[id] -- two captures of one place show as a wrong one
    end
  end
  table.insert(marks, vim.tbl_map(function(at) return captures[at[1] .. ':' .. at[2]] or '' end, sample.places))
end
vim.fn.writefile({ vim.fn.json_encode(marks) }, vim.env.TO)
vim.cmd('quitall!')
