# Grades the assignment on every push. GitLab shows the report on the pipeline's Tests tab.
# The project variables WORKBOOK_URL (the HTTPS Git URL of kube-workbook) and WORKBOOK_VERSION (a tag or commit) replace
# their defaults below. WORKBOOK_HELD_OUT_SEEDS (masked) is optional.
grade:
  image: node:26
  timeout: 30 minutes
  variables:
    WORKBOOK_URL: "ORIGIN_URL"
    WORKBOOK_VERSION: "WORKBOOK_COMMIT"
    WORKBOOK_SITE: none
  # The first run builds the package from that version, and later runs reuse it.
  cache:
    key: kube-workbook-$WORKBOOK_VERSION
    paths: [.kube-workbook/]
    when: always
  script:
    - |-
      if [ ! -x .kube-workbook/node_modules/.bin/workbook ]; then
        if [ -z "${WORKBOOK_URL:-}" ]; then
          echo "Nothing was graded. Set the variable WORKBOOK_URL to the HTTPS Git URL of kube-workbook. README.md says how."
          exit 1
        fi
        npm install --allow-git=all --prefix .kube-workbook --no-save --no-audit --no-fund "git+${WORKBOOK_URL#git+}${WORKBOOK_VERSION:+#$WORKBOOK_VERSION}"
      fi
    # Incidents and papers are drawn from the name that the work records. Without one, the name is WORKBOOK_LEARNER, or else that of the project's directory.
    - .kube-workbook/node_modules/.bin/workbook grade . --locked workbook.lock.json ${WORKBOOK_LEARNER:+--learner "$WORKBOOK_LEARNER"} --reporter pretty --reporter junit=report.xml
  artifacts:
    when: always
    reports:
      junit: report.xml
