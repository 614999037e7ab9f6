# Grades the assignment on every push. The results appear in the job summary and as annotations.
# Set the variable WORKBOOK_REPOSITORY to a public repository of kube-workbook that you trust, as OWNER/NAME.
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
    steps:
      - if: ${{ vars.WORKBOOK_REPOSITORY == '' }}
        run: |
          echo "::error::Set the variable WORKBOOK_REPOSITORY to the repository of kube-workbook, as OWNER/NAME."
          exit 1
      - uses: actions/checkout@v7
      - uses: actions/checkout@v7
        with:
          repository: ${{ vars.WORKBOOK_REPOSITORY }}
          ref: "WORKBOOK_COMMIT"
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
