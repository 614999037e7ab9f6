meta.description:
  source: j6pv0b
  linted: f929p4
  text: 收取全班的作业，按名单评分，并把成绩导入 Canvas 或 Moodle。
(top):
  source: potzh5
  linted: w7ycxm
  text: '# 批改作业'
collect-the-work:
  source: xmqq5l
  linted: kk4jbl
  text: |-
    ## 收取作业

    建一个班级目录，在它的第一层为每位学员放一个目录或 zip 文件。里面的目录结构不限，因为每份提交的作业都在 `workbook.yaml` 中写明了对应的实验。

    在本书网站上作答的学员，需要在每个实验中打开“**⋯**”菜单，选择“**下载我的作答**”，再提交这些 zip 文件。测验则要填写作业中的 `answers.yaml`。

    从 Canvas 或 Moodle 批量下载的作业，无论是否压缩，也都可以当作班级目录，用它替换 `class` 即可。

    没有 `workbook.yaml` 的零散文件，只要文件名对得上某一个实验就会评分，写成 `app (1).yaml` 或 `app-1.yaml` 也可以。报告会列出无法使用的文件，例如 `.rar`、`.7z` 或 `.tar.gz` 压缩包，这些需要你先解压。

    每位学员的 zip 文件解压后最多 256 MiB，最多嵌套四层（批量下载的压缩包也算一层）。内层的 zip 文件最大 128 MiB，答案本身[另有上限](progress.md#points-and-your-best-work)。
points-in-the-page:
  source: hz0qop
  linted: s4p6n7
  text: |-
    ## 页面上的得分

    页面和命令遵循同一条规则：至少达成一个目标之后，遵守实验规则才能得分。预测题答对了照常得分，但它不算目标，修复类实验[不答预测题也能完成](progress.md#points-and-your-best-work)。这样的加分题只影响得分，不改变 `passed` 和退出码。
add-a-roster:
  source: v435rt
  linted: 2thpt1
  text: |-
    ## 添加学员名单

    有了学员名单，什么都没交的学员也会在成绩册中占一行。名单可以是 Canvas 或 Moodle 导出的文件，也可以是带有 `directory` 列的 CSV 文件，其他列会复制到成绩册中：

    [[1]]

    名单不区分大小写。对于批量下载的作业，`directory` 填文件名中的学员名字或 ID。导出的文件必须是英文版，它可以匹配批量下载的作业，或以学员 ID 或全名命名的目录。

    请把名单保存为 UTF-8 或 UTF-16。对于 GBK 和 Windows-1252，评分器会推测编码并给出提示。它可能把土耳其语姓名或少量韩语姓名误判为这两种编码，因此其他编码请自行指定，例如 `--roster-encoding big5`。

    不在名单上的目录不参与评分，只在警告中列出。用 `--class` 代替名单时，每个目录都算一位学员。
grade:
  source: lspccz
  linted: d4hf7z
  text: |-
    ## 评分

    [[1]]

    命令会依次输出错误、每位学员的总分和各系列小计，以及每个实验中未通过人数最多的检查项。加上 `--subtotals`，成绩册中也会有小计。

    不加 `--locked` 时，路径中及其下的每份作业都按各自的锁文件评分。为全班评分只会使用与学员目录并列的锁文件。即使加上 `--locked`，也绝不使用学员手里的副本。

    任何一份作答出问题，都不影响其他作答的评分，成绩册的 `notes` 会说明每个问题：

    | 提交的作业 | 得分 | 退出码 |
    | --- | --- | --- |
    | 答错、未改动或未提交 | 实际得分 | 1 |
    | 无法读取 | 0 | 2 |
    | `answers.yaml` 中有笔误 | 只扣这道题的分 | 2 |
    | 同一个实验有两份不同的答案 | 0 | 2 |
    | 对应的实验不在作业范围内 | 不计分 | 2 |
    | 机器太慢，未能评分 | 留空，总分也留空 | 3 |
    | 达到时间或内存上限 | 此前已得的分数 | 3 |

    学员把一个实验下载了两次，就可能把两个文件都交上来。`--newest` 会为较新的答案评分；如果不是满分，还会列出较旧的那份。新旧按两个 zip 文件内部的日期判断，其次按文件名中的编号判断，例如 `app (1).yaml` 或 `app-1.yaml`。

    如果答案可能是因为[未模拟的功能](not-simulated.md)才没有通过，它在真实集群上也许是正确的。这样的答案会保留已得的分数，全班汇总表和成绩册中会标注 `not simulated: LAB (COMMAND: FEATURE)`，方便你复核。

    成绩册中以 `=`、`+`、`-` 或 `@` 开头的文本，前面会加一个单引号，以免电子表格把它当作公式执行。
return-feedback:
  source: 392wlw
  linted: vf3ht6
  text: |-
    ## 发回反馈

    `--reporter feedback=reports` 会在 `reports` 目录中为每位学员写一个文本文件，内容包括总分、每个检查项及其反馈，以及该学员无法读取的文件。文件不含成绩册中涉及其他学员的备注，并且遵守 `--hide-answers`。

    `--moodle-comments` 会把同样的文本写入 Moodle 导入文件的 `Feedback comments` 列。它会替换上一次导入的反馈，并保留你写在前后的评语。你修改过的反馈会保留，新反馈接在后面。
import-into-canvas-or-moodle:
  source: 0w301i
  linted: bwbjt8
  text: |-
    ## 导入 Canvas 或 Moodle

    用 `--roster` 指定从学习管理系统（LMS）导出的文件，再给上面的命令加上对应的报告格式，此时必须带 `--locked`。报告会写出每位学员的总分，并按导出文件中这份作业的满分折算。因此，如果 `--lab` 只指定了作业的一部分，命令会拒绝执行。

    | LMS | 名单 | 选项 | 上传方式 |
    | --- | --- | --- | --- |
    | Canvas | 导出的成绩册 | `--reporter canvas=import.csv` | 导入成绩册 |
    | Moodle | 作业的离线评分表 | `--reporter moodle=import.csv` | 作为这份作业的评分表上传 |

    命令会列出每位没有写入的学员，并说明原因：

    | 不写入的情况 | 除非加上 |
    | --- | --- |
    | 没有提交任何作答 | `--zero-missing` |
    | 同上，且从 Canvas 下载的作答中有小组 | |
    | 导出文件中已有更高的成绩或字母等级 | `--lower-grades` |
    | 部分作答未能读取，或达到了上限 | |
    | 学员已获准免交 | |

    - **Canvas**：`week-1` 会填入作业“Week 1”，也可以用 `--canvas-assignment` 指定别的标题或 ID。从导出文件看不出下面两项设置，所以导入前要到作业中检查：
      - “Display Grade as”必须是 Points。如果是 Complete/Incomplete，任何高于 0 的分数都会变成满分。如果是 GPA Scale，成绩可能被调低；命令若在导出文件中认出这种等级的标签，会拒绝执行。
      - 如果勾选了“This is a Group Assignment”，就不要加 `--zero-missing`。只有上传文件的成员算作交了作业，而 Canvas 会把任何一位成员的成绩记给整个小组，所以一个 0 分就可能覆盖全组的成绩。
    - **Moodle**：作业必须按分数评分，不能按等级。小组作业按评分表的 `Group` 列计给每位成员。下载评分表之后改动过的成绩，Moodle 会跳过，所以再次导入前要重新下载。Moodle 5.3 会忽略导入的 0 分，所以要检查命令列出的学员，并手动填入 0 分。

    两种格式都依据导入程序的源码编写，尚未在实际运行的 Canvas 或 Moodle 上测试。
split-a-large-class:
  source: ywyjhr
  linted: zcqw48
  text: |-
    ## 大班分片评分

    `--shard I/N` 从第 I 位学员开始，每 N 位中取一位评分。CI 矩阵中的每个任务可以各评一个分片：

    [[1]]

    所有分片的列都相同，去掉重复的表头行就能合并成绩册。一个班最多可以有 5,000 位学员。
