<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.inlay</groupId>
    <artifactId>inlay-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>inlay-tests</artifactId>
  <packaging>pom</packaging>
  <name>Inlay :: tests</name>
  <description>Tests across modules, and benchmarks</description>

  <properties>
    <spring-boot.version>${application.spring-boot.version}</spring-boot.version>
    <classes.folder>${application.classes.folder}</classes.folder>
    <!-- The jar that is there may be that of another version of Spring Boot. -->
    <maven.jar.forceCreation>true</maven.jar.forceCreation>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <modules>
    <module>startup-applications</module>
    <module>starter</module>
    <module>background-work</module>
    <module>caller-context</module>
    <module>guest-applications</module>
    <module>sdk</module>
    <module>benchmarks</module>
    <module>dapr-api</module>
    <module>formats</module>
    <module>architecture</module>
    <module>documentation</module>
    <module>smoke</module>
    <module>kubernetes</module>
  </modules>

  <profiles>
    <profile>
      <!-- The tests of the packaged programs, with a browser, Docker or Kubernetes. Choose one module with -pl. -->
      <id>e2e</id>
      <modules>
        <module>browser</module>
        <module>compose</module>
        <module>tutorial</module>
      </modules>
    </profile>
    <profile>
      <!-- Apart, because Kafka's own broker has many libraries. -->
      <id>brokers</id>
      <modules>
        <module>brokers</module>
        <module>services</module>
        <module>transactions</module>
      </modules>
    </profile>
    <profile>
      <!-- Apart, because it builds the releases from the history of git. -->
      <id>releases</id>
      <modules>
        <module>releases</module>
      </modules>
    </profile>
    <profile>
      <!-- Apart, because the Kotlin compiler is large and slow, the hosts have many libraries, and monitoring starts the packaged sidecar. -->
      <id>slow</id>
      <modules>
        <module>host-applications</module>
        <module>kotlin</module>
        <module>monitoring</module>
      </modules>
    </profile>
    <profile>
      <id>boot3</id>
      <modules>
        <module>host-applications</module>
        <module>kotlin</module>
        <module>transactions</module>
      </modules>
    </profile>
  </profiles>
</project>
