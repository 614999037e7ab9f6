meta.description:
  source: ql2dij
  linted: qijy91
  text: 编写你自己的项目，以及布置项目并评分。
(top):
  source: xoif3v
  linted: rh3pd2
  text: |-
    # 编写项目

    下面的命令会复制一个有三个阶段的[项目](projects.md)示例，开始这个项目，并把各阶段作为实验提供访问：

    [[1]]

    阶段就是一个带 `answer: files`、没有预测题的[实验](write-a-lab.md)。把各阶段并排放在同一个目录中。第一个阶段给项目命名，之后的每个阶段都写明它的上一阶段：

    [[2]]

    一个项目最多有 30 个阶段。阶段的其他字段见 [schema](lab-reference.md)，例如 `days`、`amends`、`retires` 和 `year`。以下规则不在其中：

    - `start/` 中位于 `editable` 目录内的文件是初始文件，其余都是只读的。
    - 默认情况下，目录中有 `Chart.yaml` 就用 Helm 部署，有 kustomization 文件就用 Kustomize 部署，否则作为普通清单提交。只想提交部分目录时，把它们列出来：`apply: [deploy/]`。
    - `lab.yaml` 顶层的故障也是一个故障场景，其 ID 就是阶段的名称。
    - [全年回放](projects.md#play-the-year)会跳过既没有 `traffic` 也没有 `customers` 的故障场景。

    阶段会继承检查项及其文本、`start/` 中的文件，以及它没有替换的所有设置，例如 `cluster`、`setUp` 和 `traffic`。评分器只把答案部署一次，用的是当前阶段的集群，每个故障场景都从部署结果的副本开始。只要有一条 `apply` 命令失败，所有检查项就都不通过。准备集群时可以使用只读文件，但不能使用初始文件。

    `solution/` 只存放与阶段开始时不同的内容：完整的文件，以及含有 `edits` 和 `deletes` 的 `changes.yaml`。[用例](lab-reference.md#cases)也可以有 `deletes`，还可以让之前阶段的检查项不通过。`workbook verify` 要求每个阶段新增的检查项在该阶段开始时不通过。
assign-a-project:
  source: s6ogpi
  linted: g0njiz
  text: |-
    ## 布置项目

    在[作业](teach-a-class.md)中，可以指定整个项目，如 `project` 或 `custom/cafe`，也可以指定计分的最后一个阶段，如 `custom/cafe-hang`。`workbook start` 还接受阶段的序号，如 `--stage 2`。学员从第一阶段做起。本书的存档点是公开的，学员只要对它做过改动，就能得到它所解决的各阶段的分数。如果布置的是你自己的项目，作业不含之后的阶段，除公开的存档点外也不含解法。要在截止日期后公开存档点，请设置 `checkpoint: public`，再[更新作业](teach-a-class.md#change-a-running-assignment)。

    文件按其 `workbook.yaml` 指明的阶段评分。早于布置的阶段时，尚未到达的检查项不得分。晚于布置的阶段时，只计入布置的检查项；其中已撤销的检查项，只要撤销它的那个阶段的新检查项都通过，就算通过。

    学员交了多个阶段时，以得分最高的为准。要给作业中没有的阶段评分，请传入 `--labs`。
