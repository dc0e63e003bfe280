<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.inlay</groupId>
    <artifactId>inlay-host-applications</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>inlay-host-comparison</artifactId>
  <name>Inlay :: tests :: host-applications :: comparison</name>
  <description>The tests. Its class path at run time is that of the complete starter</description>

  <dependencies>
    <dependency>
      <groupId>dev.inlay</groupId>
      <artifactId>${application.starter}</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.inlay</groupId>
      <artifactId>inlay-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- To be built first: the tests start them. -->
    <dependency>
      <groupId>dev.inlay</groupId>
      <artifactId>inlay-host-servlet</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>dev.inlay</groupId>
      <artifactId>inlay-host-reactive</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>boot3</id>
      <properties>
        <skipTests>false</skipTests>
      </properties>
    </profile>
  </profiles>
</project>
