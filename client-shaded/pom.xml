<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.github.raftns</groupId>
    <artifactId>raftns</artifactId>
    <version>0.7.0</version>
  </parent>
  <artifactId>raftns-client-shaded</artifactId>
  <name>raftns client, shaded</name>
  <description>The native client in one jar, with Netty, protobuf and Jackson relocated</description>

  <dependencies>
    <!-- Optional, so that an application gets neither the plain client nor its libraries through this POM. -->
    <dependency>
      <groupId>io.github.raftns</groupId>
      <artifactId>raftns-client</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Otherwise a second build would take the shaded jar of the first as its input, stale classes included. -->
          <forceCreation>true</forceCreation>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <version>${maven-shade-plugin.version}</version>
        <executions>
          <execution>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <includes>
                  <include>io.github.raftns:raftns-client</include>
                  <include>io.github.raftns:raftns-rpc</include>
                  <include>com.fasterxml.jackson.core:jackson-core</include>
                  <include>com.google.protobuf:protobuf-java</include>
                  <include>io.netty:netty-buffer</include>
                  <include>io.netty:netty-codec</include>
                  <include>io.netty:netty-codec-haproxy</include>
                  <include>io.netty:netty-codec-http</include>
                  <include>io.netty:netty-common</include>
                  <include>io.netty:netty-handler</include>
                  <include>io.netty:netty-resolver</include>
                  <include>io.netty:netty-transport</include>
                  <include>io.netty:netty-transport-classes-epoll</include>
                  <include>io.netty:netty-transport-native-epoll</include>
                  <include>io.netty:netty-transport-native-unix-common</include>
                </includes>
              </artifactSet>
              <filters>
                <!-- Only the node and ns use this package, which needs Logback. -->
                <filter>
                  <artifact>io.github.raftns:raftns-rpc</artifact>
                  <excludes>
                    <exclude>io/github/raftns/rpc/log/**</exclude>
                    <exclude>io/github/raftns/rpc/offline/**</exclude>
                  </excludes>
                </filter>
                <!-- These describe the libraries under their own names, and would mislead the application's copies. -->
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>**/*.proto</exclude>
                    <exclude>google/**</exclude>
                    <exclude>META-INF/INDEX.LIST</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/io.netty.versions.properties</exclude>
                    <exclude>META-INF/native-image/**</exclude>
                    <exclude>META-INF/services/**</exclude>
                    <exclude>META-INF/versions/**</exclude>
                  </excludes>
                </filter>
                <!-- The jar of each architecture has the same POM. -->
                <filter>
                  <artifact>io.netty:netty-transport-native-epoll</artifact>
                  <excludes>
                    <exclude>META-INF/maven/**</exclude>
                  </excludes>
                </filter>
              </filters>
              <relocations>
                <relocation>
                  <pattern>io.netty</pattern>
                  <shadedPattern>io.github.raftns.shaded.io.netty</shadedPattern>
                </relocation>
                <!-- A relocated Netty looks for its native libraries under the prefix of its packages. -->
                <relocation>
                  <pattern>META-INF/native/libnetty</pattern>
                  <shadedPattern>META-INF/native/libio_github_raftns_shaded_netty</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>com.google.protobuf</pattern>
                  <shadedPattern>io.github.raftns.shaded.com.google.protobuf</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>com.fasterxml.jackson</pattern>
                  <shadedPattern>io.github.raftns.shaded.com.fasterxml.jackson</shadedPattern>
                </relocation>
              </relocations>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>META-INF/NOTICE</resource>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <manifestEntries>
                    <Implementation-Title>${project.name}</Implementation-Title>
                    <Implementation-Version>${project.version}</Implementation-Version>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <raftns.shadedJar>${project.build.directory}/${project.build.finalName}.jar</raftns.shadedJar>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <!-- This module has no classes of its own to compare with its dependencies; ShadedJarIT checks the jar. -->
          <execution>
            <id>used-is-declared</id>
            <phase>none</phase>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
