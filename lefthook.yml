# Hooks help, CI decides. Switch them on in your clone with `npx lefthook@2.1.0 install`.
pre-commit:
  jobs:
    - name: format
      run: npx oxfmt --check {staged_files}
      glob: "*.{ts,tsx,mjs,json,md,mdx,yml,yaml,css}"
    - name: lint
      run: npx oxlint --deny-warnings {staged_files}
      glob: "*.{ts,tsx,mjs}"
commit-msg:
  jobs:
    - name: subject
      run: node src/tools/testing/commit-subject.ts {1}
