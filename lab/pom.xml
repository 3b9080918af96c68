<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.github.raftns</groupId>
    <artifactId>raftns</artifactId>
    <version>0.8.0</version>
  </parent>
  <artifactId>raftns-lab</artifactId>
  <name>raftns lab</name>
  <description>Runs nodes and stock RocketMQ as processes and injects faults, for the demo, the benchmarks and the system tests</description>

  <dependencies>
    <dependency>
      <groupId>io.github.raftns</groupId>
      <artifactId>raftns-rpc</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.raftns</groupId>
      <artifactId>raftns-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.raftns</groupId>
      <artifactId>raftns-testkit</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>net.java.dev.jna</groupId>
      <artifactId>jna</artifactId>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>org.hamcrest</groupId>
      <artifactId>hamcrest</artifactId>
      <scope>compile</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The lab compiles these sources itself, against each RocketMQ client. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-checkstyle-plugin</artifactId>
        <configuration>
          <sourceDirectories combine.children="append">
            <sourceDirectory>${project.basedir}/src/application/java</sourceDirectory>
            <sourceDirectory>${project.basedir}/src/main/resources/rocketmq/drivers</sourceDirectory>
          </sourceDirectories>
        </configuration>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <configuration>
          <java>
            <includes combine.children="append">
              <include>src/main/resources/rocketmq/drivers/*.java</include>
            </includes>
          </java>
        </configuration>
      </plugin>
      <!-- bin/demo runs from these jars. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
