- id: dlock-fmt
  name: dlock fmt
  description: Give schedules the standard layout
  language: golang
  entry: dlock fmt -w
  files: \.dlk$
- id: dlock-check
  name: dlock check
  description: Find errors in schedules
  language: golang
  entry: dlock check
  files: \.dlk$
- id: dlock-test
  name: dlock test
  description: Check the claims of schedules and compare their transcripts with goldens
  language: golang
  entry: dlock test
  files: \.(dlk|txt|trace)$
  pass_filenames: false
