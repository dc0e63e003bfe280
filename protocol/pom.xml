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
    <internal.protocols>${project.build.directory}/internal-protocols</internal.protocols>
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
      <!-- For the released classes that refer to it. Declare it nowhere else: Maven must find the version of Dapr's SDK nearer. -->
      <groupId>io.dapr</groupId>
      <artifactId>dapr-sdk-autogen</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-protobuf</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-stub</artifactId>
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
            <!-- Inlay uses classes of its own for Dapr's API, and for each protocol that refers to it: decision 0029. -->
            <id>internal-protocols</id>
            <phase>initialize</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy todir="${internal.protocols}" encoding="UTF-8" overwrite="true">
                  <zipfileset src="${io.dapr:dapr-sdk-autogen:jar}" includes="dapr/**/*.proto"/>
                  <fileset dir="${project.basedir}/src/main/proto" includes="dapr/proto/internals/**,dapr/proto/scheduler/**"/>
                  <filterchain>
                    <replacestring from='"io.dapr.v1"' to='"dev.inlay.protocol.internal.api"'/>
                    <replacestring from='"dev.inlay.protocol.internals.v1"' to='"dev.inlay.protocol.internal.peer"'/>
                    <replacestring from='"dev.inlay.protocol.scheduler.v1"' to='"dev.inlay.protocol.internal.scheduler"'/>
                    <!-- Fields of Dapr 1.19 that change what a request means. Once dapr-sdk-autogen has them, protoc reports duplicates. -->
                    <tokenfilter>
                      <replaceregex pattern="^message (Get|Terminate|Pause|Resume|Purge)WorkflowRequest \{" replace="\0 optional string app_id = 3;"/>
                      <replaceregex pattern="^message RaiseEventWorkflowRequest \{" replace="\0 optional string app_id = 5;"/>
                      <replaceregex pattern="^message StartWorkflowRequest \{" replace="\0 optional string app_id = 6;"/>
                      <replaceregex pattern="^message ConversationRequestAlpha2 \{" replace="\0 optional int64 max_tokens = 12;"/>
                    </tokenfilter>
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
              <!-- These classes refer to those of dapr-sdk-autogen; their .proto is here to be imported only. -->
              <importPaths>
                <importPath>${project.basedir}/src/main/proto-import</importPath>
              </importPaths>
            </configuration>
          </execution>
          <execution>
            <id>internal</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <sourceDirectories>
                <sourceDirectory>${internal.protocols}</sourceDirectory>
              </sourceDirectories>
              <outputDirectory>${project.build.directory}/generated-sources/internal</outputDirectory>
              <!-- The files in dapr-sdk-autogen have the same names as the copies. -->
              <ignoreProjectDependencies>true</ignoreProjectDependencies>
              <importDependencies>
                <importDependency>
                  <groupId>com.google.protobuf</groupId>
                  <artifactId>protobuf-java</artifactId>
                  <version>${oldest-protobuf.version}</version>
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
