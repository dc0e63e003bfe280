<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.inlay</groupId>
    <artifactId>inlay-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>inlay-spring-boot-starter</artifactId>
  <name>Inlay :: starter</name>
  <description>Spring Boot starter for new services: the slim one with the libraries for all its features</description>

  <properties>
    <spring-boot.version>${spring-boot3.version}</spring-boot.version>
  </properties>

  <!--
    Not WebFlux: Spring Boot would make a web application of any that has it.

    Classes are looked for in the order of the jars. So the few jars that give a start most of its classes come before the runtime's
    many libraries, which inlay-network brings: Actuator, Reactor and Netty by way of Lettuce, and Resilience4j.
  -->
  <dependencies>
    <dependency>
      <groupId>dev.inlay</groupId>
      <artifactId>inlay-spring-boot-starter-slim</artifactId>
    </dependency>
    <!-- The annotations of controllers and of @InvokeExchange interfaces. It has no web server. -->
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-web</artifactId>
    </dependency>
    <!-- Health and metrics. Which bridge for traces an application has is for itself to decide; two do not go together. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-actuator</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.inlay</groupId>
      <artifactId>inlay-component-redis</artifactId>
    </dependency>
    <!-- Circuit breakers and retries in Actuator. -->
    <dependency>
      <groupId>io.github.resilience4j</groupId>
      <artifactId>resilience4j-spring-boot3</artifactId>
    </dependency>
    <!-- Service invocation, calls of the application's routes, Dapr's API and the control plane. -->
    <dependency>
      <groupId>dev.inlay</groupId>
      <artifactId>inlay-network</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.inlay</groupId>
      <artifactId>inlay-component-kubernetes</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.inlay</groupId>
      <artifactId>inlay-component-http</artifactId>
    </dependency>
    <!-- Components written for Dapr that run as processes of their own. -->
    <dependency>
      <groupId>dev.inlay</groupId>
      <artifactId>inlay-component-pluggable</artifactId>
    </dependency>
    <!-- For inlay.cluster.store=postgresql. -->
    <dependency>
      <groupId>dev.inlay</groupId>
      <artifactId>inlay-component-postgres</artifactId>
    </dependency>
    <!-- Used only if it is selected as the name resolver. -->
    <dependency>
      <groupId>dev.inlay</groupId>
      <artifactId>inlay-component-mdns</artifactId>
    </dependency>
    <!-- Conditions in manifests. -->
    <dependency>
      <groupId>org.projectnessie.cel</groupId>
      <artifactId>cel-standalone</artifactId>
    </dependency>
  </dependencies>
</project>
