<?xml version="1.0" encoding="UTF-8"?>
<!-- The proxy of RocketMQ 5.5.0, which the robustness tests run, unmodified, on a class path of its own. Never part of the build. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.github.raftns.lab</groupId>
  <artifactId>rocketmq-lab-proxy</artifactId>
  <version>5.5.0</version>
  <packaging>pom</packaging>
  <dependencies>
    <dependency>
      <groupId>org.apache.rocketmq</groupId>
      <artifactId>rocketmq-proxy</artifactId>
      <version>5.5.0</version>
    </dependency>
  </dependencies>
</project>
