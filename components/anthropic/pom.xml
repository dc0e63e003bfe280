<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.inlay</groupId>
    <artifactId>inlay-components</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>inlay-component-anthropic</artifactId>
  <name>Inlay :: components :: anthropic</name>
  <description>Language models of Anthropic</description>

  <dependencies>
    <dependency>
      <groupId>dev.inlay</groupId>
      <artifactId>inlay-network</artifactId>
    </dependency>
    <dependency>
      <groupId>com.anthropic</groupId>
      <!-- Without its transport: see ModelService. -->
      <artifactId>anthropic-java-core</artifactId>
      <version>${anthropic.version}</version>
      <exclusions>
        <!-- For schemas that are derived from classes. -->
        <exclusion>
          <groupId>com.github.victools</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>io.swagger.core.v3</groupId>
          <artifactId>swagger-annotations</artifactId>
        </exclusion>
        <!-- For webhooks. -->
        <exclusion>
          <groupId>com.standardwebhooks</groupId>
          <artifactId>standardwebhooks</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>
</project>
