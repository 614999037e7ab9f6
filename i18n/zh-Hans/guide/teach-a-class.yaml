meta.description:
  source: a9fl34
  linted: ajj7xm
  text: 布置关卡和测验，再把全班的成绩导入 Canvas。
(top):
  source: g1vbjw
  linted: aj0kyq
  text: |-
    # 用于教学

    安装评分器需要 Git 和 Node.js 26 或更高版本。`URL` 是本仓库的地址。

    [[1]]
hand-out-the-work:
  source: kncbo7
  linted: 4y4wbx
  text: |-
    ## 发放作业

    在一个空目录中编写[你自己的测验](write-a-quiz.md)：

    [[1]]

    把它和探针的闯关系列一起布置。其他 ID 可以用 `workbook list` 查看。

    [[2]]

    给每位学员发一份 `.tgz` 文件和 `week-1`，其中的 README 说明了怎么做作业。`week-1` 和 `labs` 要留在原处：只有 `labs` 里有测验的标准答案。**内置的解法是公开的**，所以成绩无法证明学员是独立完成的。
collect-and-grade-it:
  source: o070cz
  linted: jjrb9k
  text: |-
    ## 收取作业并评分

    把每位学员的目录或 zip 文件放进 `class`，以学员的全名或 Canvas ID 命名。从 Canvas 批量下载的作业也可以直接用作 `class`。先在 Canvas 中创建作业“Week 1”（名称来自目录 `week-1`），再导出英文版成绩册，保存为 `export.csv`。

    [[1]]

    `gradebook.csv` 列出每个人在各关卡的得分，并附有备注。未改动的作答和缺交的关卡得 0 分。所有人都全部做对，退出码才是 0。

    把 `import.csv` 导入 Canvas。它会填入这份作业或 `--canvas-assignment` 指定的作业，并按该作业的满分折算。免交的学员、什么都没交的学员、作答未能全部读取的学员，以及已有更高成绩的学员，都不会写入。命令会逐一列出他们，并说明原因。

    [布置作业](assignments.md)介绍分值和 CI。[批改作业](grading.md)介绍反馈、Moodle，以及不用 Canvas 的班级。
