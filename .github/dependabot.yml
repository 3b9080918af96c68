version: 2

updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      build:
        patterns: ["*-plugin", "org.junit*", "org.assertj:*", "org.awaitility:*", "com.tngtech.archunit:*"]
    # docs/design/decisions/0001-dependencies.md gives the reasons.
    ignore:
      - { dependency-name: "com.alipay.sofa:hessian", versions: ["[4,)"] }
      - { dependency-name: "org.springframework.boot:*", versions: ["[3,)"] }
      - { dependency-name: "org.springframework:*", versions: ["[6,)"] }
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
