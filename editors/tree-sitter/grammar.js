// The lines, blocks and tokens of a schedule. It knows no word of the language: queries/highlights.scm has those, and `dlock lsp` finds
// the errors. After a change, run `tree-sitter generate --abi 14` in this folder.
module.exports = grammar({
  name: 'dlk',
  extras: $ => [/[ \t\r\u00A0\uFEFF]/, $.comment],
  rules: {
    file: $ => lines($),
    statement: $ => repeat1(choice($.word, $.number, $.text, $.operator, $.block, '(', ')', ',', ';')),
    block: $ => seq('{', lines($), '}'),
    word: _ => /[A-Za-z_\u00C0-\u1FFF\u3040-\uD7FF]((-+|\.)?[A-Za-z0-9_\u00C0-\u1FFF\u3040-\uD7FF])*/,
    number: _ => /[0-9](\.[0-9]|[0-9_a-zµ])*/,
    text: _ => /"([^"\\\n]|\\.)*"?/,
    operator: _ => /\.\.|[=!<>]=|[-+*\/%<>=]/,
    comment: _ => /(#|\/\/)[^\r\n]*/,
  },
});

function lines($) {
  return seq(repeat(seq(optional($.statement), '\n')), optional($.statement));
}
