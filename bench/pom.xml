<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.github.raftns</groupId>
    <artifactId>raftns</artifactId>
    <version>0.8.0</version>
  </parent>
  <artifactId>raftns-bench</artifactId>
  <name>raftns bench</name>
  <description>The benchmarks</description>

  <dependencies>
    <dependency>
      <groupId>io.github.raftns</groupId>
      <artifactId>raftns-rpc</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.raftns</groupId>
      <artifactId>raftns-store</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.raftns</groupId>
      <artifactId>raftns-client</artifactId>
    </dependency>
    <!-- The lab starts ns from this class path. -->
    <dependency>
      <groupId>io.github.raftns</groupId>
      <artifactId>raftns-cli</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.github.raftns</groupId>
      <artifactId>raftns-namesrv</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.raftns</groupId>
      <artifactId>raftns-testkit</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.raftns</groupId>
      <artifactId>raftns-lab</artifactId>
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
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-annotations</artifactId>
    </dependency>
    <!-- Has the agent built first, without putting its classes on this class path. The lab gives it to applications. -->
    <dependency>
      <groupId>io.github.raftns</groupId>
      <artifactId>raftns-agent</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path>
              <groupId>org.openjdk.jmh</groupId>
              <artifactId>jmh-generator-annprocess</artifactId>
              <version>${jmh.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
