<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.inlay</groupId>
    <artifactId>inlay-components</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>inlay-component-openai</artifactId>
  <name>Inlay :: components :: openai</name>
  <description>Language models of OpenAI, and of services with the same API</description>

  <dependencies>
    <dependency>
      <groupId>dev.inlay</groupId>
      <artifactId>inlay-network</artifactId>
    </dependency>
    <dependency>
      <groupId>com.openai</groupId>
      <!-- Without its transport: see ModelService. -->
      <artifactId>openai-java-core</artifactId>
      <version>${openai.version}</version>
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
      </exclusions>
    </dependency>
  </dependencies>
</project>
