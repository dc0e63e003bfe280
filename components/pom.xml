<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.inlay</groupId>
    <artifactId>inlay-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>inlay-components</artifactId>
  <packaging>pom</packaging>
  <name>Inlay :: components</name>
  <description>One module per backing service; none knows Spring</description>

  <modules>
    <!-- Those of the starter first, because a long chain of modules waits for them. -->
    <module>redis</module>
    <module>sqlite-driver</module>
    <module>sqlite</module>
    <module>local</module>
    <module>http</module>
    <module>mdns</module>
    <module>kubernetes</module>
    <module>pluggable</module>
    <module>postgres</module>
    <module>kafka</module>
    <module>rabbitmq</module>
    <module>crypto</module>
    <module>mongodb</module>
    <module>mqtt</module>
    <module>mysql</module>
    <module>s3</module>
    <module>aws-support</module>
    <module>dynamodb</module>
    <module>snssqs</module>
    <module>secretsmanager</module>
    <module>azure-support</module>
    <module>azure-blobs</module>
    <module>azure-queues</module>
    <module>azure-tables</module>
    <module>openai</module>
    <module>anthropic</module>
    <module>smtp</module>
    <module>vault</module>
    <module>middleware</module>
  </modules>
</project>
