<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.inlay</groupId>
    <artifactId>inlay-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>inlay-protocol</artifactId>
  <name>Inlay :: protocol</name>
  <description>Messages and stubs of the API, and of the protocols between instances and with the control plane</description>

  <properties>
    <api.protocols>${project.build.directory}/api-protocols</api.protocols>
    <!-- The version that grpc-protobuf brings. -->
    <common-protos.version>2.63.2</common-protos.version>
  </properties>

  <!-- The POM of a library decides what Spring Boot 3.5 gets: decision 0002. -->
  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>${oldest-grpc.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-bom</artifactId>
        <version>${oldest-protobuf.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <!-- Only the build needs it, for its .proto files. -->
      <groupId>io.dapr</groupId>
      <artifactId>dapr-sdk-autogen</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- For the stubs, which only inlay-network uses. -->
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-protobuf</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-stub</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>com.google.api.grpc</groupId>
      <artifactId>proto-google-common-protos</artifactId>
      <version>${common-protos.version}</version>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- Inlay uses classes of its own for Dapr's API: decision 0029. -->
            <id>api-protocols</id>
            <phase>initialize</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy todir="${api.protocols}" encoding="UTF-8" overwrite="true">
                  <zipfileset src="${io.dapr:dapr-sdk-autogen:jar}" includes="dapr/**/*.proto"/>
                  <filterchain>
                    <replacestring from='"io.dapr.v1"' to='"dev.inlay.protocol.internal.api"'/>
                  </filterchain>
                </copy>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Only programs need it. -->
            <id>build-stamp</id>
            <phase>none</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>default</id>
            <configuration>
              <sourceDirectories>
                <sourceDirectory>${project.basedir}/src/main/proto</sourceDirectory>
                <sourceDirectory>${api.protocols}</sourceDirectory>
              </sourceDirectories>
              <!-- The files in dapr-sdk-autogen have the same names as the copies. -->
              <ignoreProjectDependencies>true</ignoreProjectDependencies>
              <importDependencies>
                <importDependency>
                  <groupId>com.google.protobuf</groupId>
                  <artifactId>protobuf-java</artifactId>
                  <version>${oldest-protobuf.version}</version>
                </importDependency>
                <importDependency>
                  <!-- For google/rpc/status.proto. -->
                  <groupId>com.google.api.grpc</groupId>
                  <artifactId>proto-google-common-protos</artifactId>
                  <version>${common-protos.version}</version>
                </importDependency>
              </importDependencies>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration combine.self="override">
          <release>${maven.compiler.release}</release>
          <proc>none</proc>
        </configuration>
        <executions>
          <execution>
            <!-- All of it is generated, so the profile lint has nothing to check. -->
            <id>default-compile</id>
            <configuration>
              <compilerArgs combine.self="override"/>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
