(top):
  source: s5kp0b
  linted: we4jxl
  text: |-
    # 部署网站

    本书是静态网站。模拟在学员的浏览器中运行，进度也保存在那里。
on-one-computer:
  source: 1sqihr
  linted: 2krif2
  text: |-
    ## 在本机运行

    `workbook read` 使用[已安装的软件包](install.md)在 `localhost` 上启动本书的网站，并带上你指定的[作业](teach-a-class.md)，无需联网。其他计算机无法访问这个网站。

    在容器中，映射出去的端口连不到 `localhost`，所以要运行 `HOST=0.0.0.0 npm start` 或 `workbook read --host 0.0.0.0`。两者都用来指定监听的 IP 地址，能访问这个地址的人都可以打开本书。

    命令停止后，借助 Service Worker，访问过的页面仍然可以打开。它只处理本站的文件；一旦该端口改由其他应用响应，它就会自行注销并清除缓存。
on-a-web-server:
  source: w436hi
  linted: cigl6z
  text: |-
    ## 部署到 Web 服务器

    `workbook assign` 会生成带有你的作业的网站。如果只需要本书，就在克隆的仓库中构建网站，再把 `build/` 目录复制到服务器：

    [[1]]

    | 变量 | 含义 | 默认值 |
    | --- | --- | --- |
    | `SITE_URL` | 协议和主机名，用于站点地图、规范链接和链接预览 | `http://localhost:3000` |
    | `SITE_LANGUAGES` | 要构建的语言，用逗号分隔。第一种语言位于基础 URL 下，其余语言各自位于同名目录中。 | `en,zh-Hans` |
    | `BASE_URL` | 网站所在的路径，首尾都要带斜杠 | `/` |
    | `SITE_REPOSITORY` | 你在 GitHub 上的仓库，例如 `https://github.com/OWNER/NAME`。“报告错误”会打开它的 issue 表单；未设置时则复制相关信息。 | 无 |

    基础 URL 会写入页面，所以构建产物只能部署在构建时指定的路径下。`npm run test:hosting` 会在 Chromium 中测试这个路径。GitHub Pages 或 GitLab Pages 上的项目网站通常要用 `/REPOSITORY/`。

    默认情况下，中文版位于 `zh-Hans/` 目录。它与英文版共用 `assets/` 和学员的进度，所以要复制整个 `build/`。

    服务器必须满足以下要求：

    - 请求目录时返回 `index.html`；文件不存在时最好返回 `404.html`。
    - 使用 HTTPS。在明文 HTTP 下，浏览器会禁用 Service Worker、剪贴板等本站要用到的功能。
    - 以 `text/javascript` 类型发送 `.js` 文件，否则浏览器会拒绝启动 Worker。

    `assets/` 下的文件名中带有内容的哈希值，可以永久缓存；其他文件则应在每次请求时重新验证。每个页面都自带内容安全策略（CSP），不从其他主机加载任何内容。

    浏览器按源（origin）分别保存进度。如果把网站迁到另一个域名，学员必须先在进度页面导出进度，再到新地址导入。同一个源下的多份网站（例如同一所有者在 GitHub Pages 上的各个项目网站）共用学员的学习记录和存储配额，“**全部删除**”会清除所有这些网站中的记录。要把它们分开，就给每份网站一个单独的域名。
link-previews:
  source: c0wu2i
  linted: 5soe14
  text: |-
    ### 链接预览

    首页和九个主题的链接在聊天软件中会显示一张图片。要给每幅图也加上预览图，请像 GitHub Pages 的工作流那样，在每次构建后运行下面的命令，它需要 Chromium。

    [[1]]
deploy-a-new-version:
  source: uuq9qk
  linted: epmbhl
  text: |-
    ### 部署新版本

    直接替换整个网站即可。如果托管方能把旧的 `assets/` 保留几天，已打开的页面就不用刷新。
compression:
  source: 9lmxvg
  linted: 6vwo86
  text: |-
    ### 压缩

    条件允许就启用 gzip。最大的几个脚本和样式文件还另有 Brotli 版本 `NAME.br`，比 gzip 小约 12%。请求 `NAME` 时，如果 `Accept-Encoding` 中包含 `br`，就发送这个版本，沿用 `NAME` 的 `Content-Type`，并加上 `Content-Encoding: br` 和 `Vary: Accept-Encoding`。

    | 服务器 | 配置 |
    | --- | --- |
    | 带 `ngx_brotli` 模块的 nginx | `brotli_static on;` 和 `gzip_vary on;` |
    | Caddy | 在 `file_server` 中设置 `precompressed br` |

    GitLab Pages 只有找到压缩版本时才会发送压缩后的文件，所以上传网站之前要先生成 gzip 版本：

    [[1]]
on-github-pages:
  source: 6dbxlf
  linted: epyz8y
  text: |-
    ## 在 GitHub Pages 上

    在你 fork 的仓库中启用 Actions，并在 Pages 的设置中把发布来源选为 GitHub Actions，然后手动运行一次工作流“Publish the site”。它会从这些设置中读取网站的地址，此后每次推送到 `main` 都会再次运行。这个工作流尚未在 GitHub 上实际运行过。
