<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.inlay</groupId>
    <artifactId>inlay-tests</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>inlay-smoke-tests</artifactId>
  <name>Inlay :: tests :: smoke</name>
  <description>Tests of the packaged applications and the command line interface</description>

  <properties>
    <!-- Skipped by default, because the tests need the packaged artifacts. Enabled by the profile below. -->
    <skipTests>true</skipTests>
    <!-- While the programs of one class wait for a lease, a timeout or the next order, those of another can start. -->
    <forkCount>2</forkCount>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.github.codemonstur</groupId>
      <artifactId>embedded-redis</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jetbrains.pty4j</groupId>
      <artifactId>pty4j</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>${surefire.jvm} -Dinlay.fork=${surefire.forkNumber}</argLine>
          <systemPropertyVariables>
            <inlay.root>${maven.multiModuleProjectDirectory}</inlay.root>
            <inlay.version>${project.version}</inlay.version>
            <spring-boot.version>${spring-boot4.version}</spring-boot.version>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Run ./mvnw package -DskipTests to build the artifacts, then ./mvnw -Pe2e -pl tests/smoke verify. -->
      <id>e2e</id>
      <properties>
        <skipTests>false</skipTests>
      </properties>
    </profile>
  </profiles>
</project>
