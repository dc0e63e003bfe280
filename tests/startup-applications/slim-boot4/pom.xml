<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.inlay</groupId>
    <artifactId>inlay-startup-applications</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>inlay-startup-slim-boot4</artifactId>
  <name>Inlay :: tests :: startup-applications :: slim-boot4</name>
  <description>The slim starter on Spring Boot 4</description>

  <properties>
    <spring-boot.version>${spring-boot4.version}</spring-boot.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-webmvc</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.inlay</groupId>
      <artifactId>inlay-spring-boot4-starter-slim</artifactId>
    </dependency>
  </dependencies>
</project>
