<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.inlay</groupId>
    <artifactId>inlay-tests</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>inlay-tutorial-tests</artifactId>
  <name>Inlay :: tests :: tutorial</name>
  <description>Follows docs/tutorial.md. docs/contributing/tests.md has the command.</description>

  <dependencies>
    <dependency>
      <groupId>dev.inlay</groupId>
      <artifactId>inlay-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>${surefire.jvm}</argLine>
          <!-- Whatever the command says for the modules that it builds first. -->
          <failIfNoSpecifiedTests>true</failIfNoSpecifiedTests>
          <systemPropertyVariables>
            <inlay.root>${maven.multiModuleProjectDirectory}</inlay.root>
            <inlay.version>${project.version}</inlay.version>
            <maven.home>${maven.home}</maven.home>
            <spring-boot.version>${spring-boot4.version}</spring-boot.version>
            <spring-boot3.version>${spring-boot3.version}</spring-boot3.version>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
