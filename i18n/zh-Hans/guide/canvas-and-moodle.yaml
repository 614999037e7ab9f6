meta.description:
  source: 9g5rwc
  linted: q0u8tl
  text: 为批量下载的作业评分，并把成绩导入 Canvas 或 Moodle。
(top):
  source: fa4db7
  linted: xcqex7
  text: |-
    # Canvas 和 Moodle

    学员上传答卷文件，或者把自己的目录打成 zip 文件上传。批量下载的作业无论是否压缩，都可以直接[评分](teach-a-class.md#grade-the-class)，学员名单用英文版的导出文件：

    [[1]]

    在 Canvas 中，名单是导出的成绩册。在 Moodle 中，名单是这份作业的离线评分表，报告格式要用 `moodle`。导出文件也能匹配以学员 ID 或全名命名的目录。

    在导出名单的地方上传 `import.csv`。其中是每位学员的总分，已按导出文件中这份作业的满分折算，所以 `--lab` 不能只指定作业的一部分。要去掉某一项，请加上 `--weight ID=0`。
who-gets-no-row:
  source: 8jk8d4
  linted: 6knzdy
  text: |-
    ## 哪些学员不会写入

    没有写入 `import.csv` 的学员，导入后成绩不变。命令会逐一列出这些学员，并说明原因：学员已获准免交、什么都没交、在导出文件中已有更高的成绩，或者分数存疑，例如部分作答未被读取。`--zero-missing` 会给没交的作业记 0 分，`--lower-grades` 会覆盖更高的成绩。
canvas:
  source: 2bivss
  linted: wwu61i
  text: |-
    ## Canvas

    导入文件会按你的作业的标题或 ID，把成绩填入 Canvas 中对应的作业，所以导出之前要先创建它。也可以用 `--canvas-assignment` 指定别的作业。从导出文件看不出下面两项设置，所以导入前要检查：“Display Grade as”必须是 Points；为小组作业评分时，不能加 `--zero-missing`。命令会说明原因。
moodle:
  source: au1900
  linted: 7aralv
  text: |-
    ## Moodle

    作业必须按分数评分，不能按等级。小组作业按评分表的 `Group` 列计给每位成员，除非两个小组在下载的文件中重名，例如 `A/B` 和 `AB`。下载评分表之后改动过的成绩，Moodle 会跳过，所以再次导入前要重新下载。Moodle 5.3 会忽略导入的 0 分，所以要为命令列出的学员手动填入 0 分。

    `--moodle-comments` 会把每位学员的反馈写入 `Feedback comments` 列。它会替换上一次导入的反馈，并保留你自己写的评语。你修改过的反馈会保留，新反馈接在后面。

    两种格式都依据导入程序的源码编写，尚未在实际运行的 Canvas 或 Moodle 上测试。
