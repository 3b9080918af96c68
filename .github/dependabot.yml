version: 2

updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      build:
        patterns: ["*-plugin", "org.junit*", "org.assertj:*", "org.awaitility:*", "com.tngtech.archunit:*"]
    # docs/decisions/0001-dependencies.md gives the reasons.
    ignore:
      - { dependency-name: "org.rocksdb:*", versions: ["[11,)"] }
      - { dependency-name: "com.alipay.sofa:hessian", versions: ["[4,)"] }
      - { dependency-name: "io.netty:*", versions: ["[4.2,)"] }
      - { dependency-name: "org.springframework.boot:*", versions: ["[3,)"] }
      - { dependency-name: "org.springframework:*", versions: ["[6,)"] }
      - { dependency-name: "com.google.errorprone:*", versions: ["[2.43,)"] }
      - { dependency-name: "com.puppycrawl.tools:checkstyle", versions: ["[13,)"] }
      - { dependency-name: "io.github.ascopes:protobuf-maven-plugin", versions: ["[4,)"] }
      - { dependency-name: "org.codehaus.mojo:exec-maven-plugin", versions: ["[3.7,)"] }
      - { dependency-name: "net.jqwik:*", versions: ["[1.10,)"] }

  - package-ecosystem: npm
    directory: /etc/console
    schedule:
      interval: monthly
    groups:
      console:
        patterns: ["*"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
    groups:
      actions:
        patterns: ["*"]
