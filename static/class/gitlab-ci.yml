# Grades the assignment on every push. GitLab shows the report on the pipeline's Tests tab.
# Set the project variables WORKBOOK_URL (the https Git URL of kube-workbook) and, optionally, WORKBOOK_HELD_OUT_SEEDS (masked).
grade:
  image: node:24
  timeout: 30 minutes
  variables:
    WORKBOOK_VERSION: "WORKBOOK_COMMIT"
    WORKBOOK_SITE: none
  # The first run builds the package from that commit, and later runs reuse it.
  cache:
    key: kube-workbook-$WORKBOOK_VERSION
    paths: [.kube-workbook/]
    when: always
  script:
    - test -x .kube-workbook/node_modules/.bin/workbook || npm install --prefix .kube-workbook --no-save --no-audit --no-fund "git+${WORKBOOK_URL#git+}#$WORKBOOK_VERSION"
    # Incidents and papers are drawn from the name that the work records. Without one, the name is WORKBOOK_LEARNER, or else that of the project's directory.
    - .kube-workbook/node_modules/.bin/workbook grade . --locked workbook.lock.json ${WORKBOOK_LEARNER:+--learner "$WORKBOOK_LEARNER"} --reporter pretty --reporter junit=report.xml
  artifacts:
    when: always
    reports:
      junit: report.xml
