# Grades the assignment on every push. The results appear in the job summary and as annotations.
# The variable WORKBOOK_REPOSITORY names a public repository of kube-workbook that you trust, as OWNER/NAME.
# WORKBOOK_VERSION names a tag of it, or a commit by all 40 characters of its id. Each replaces its default below.
name: grade
on: [push, pull_request]
permissions:
  contents: read
jobs:
  grade:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      actions: read
      contents: read
      security-events: write
    env:
      WORKBOOK_REPOSITORY: ${{ vars.WORKBOOK_REPOSITORY || 'ORIGIN_REPOSITORY' }}
      WORKBOOK_VERSION: ${{ vars.WORKBOOK_VERSION || 'WORKBOOK_COMMIT' }}
    steps:
      - if: ${{ env.WORKBOOK_REPOSITORY == '' }}
        run: |
          echo "::error::Nothing was graded. Set the variable WORKBOOK_REPOSITORY to the repository of kube-workbook, as OWNER/NAME. README.md says how."
          exit 1
      - uses: actions/checkout@v7
      - uses: actions/checkout@v7
        with:
          repository: ${{ env.WORKBOOK_REPOSITORY }}
          ref: ${{ env.WORKBOOK_VERSION }}
          path: .kube-workbook
          persist-credentials: false
      - uses: ./.kube-workbook
        with:
          path: .
          lock: workbook.lock.json
          # The name for work that records none: the variable, or else the owner of a personal repository, or else the repository.
          learner: ${{ vars.WORKBOOK_LEARNER || github.event.repository.owner.type == 'User' && github.repository_owner || github.event.repository.name }}
          held-out-seeds: ${{ secrets.WORKBOOK_HELD_OUT_SEEDS }}
          output: results.sarif
      - name: Upload the results to code scanning
        if: ${{ !cancelled() && hashFiles('results.sarif') != '' }}
        # Code scanning is not enabled in every repository, and the grade does not depend on it.
        continue-on-error: true
        uses: github/codeql-action/upload-sarif@v4
        with:
          sarif_file: results.sarif
          category: kube-workbook
