<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.inlay</groupId>
    <artifactId>inlay-tests</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>inlay-startup-applications</artifactId>
  <packaging>pom</packaging>
  <name>Inlay :: tests :: startup-applications</name>
  <description>The same application with different libraries, whose start is measured</description>

  <properties>
    <!-- With a fixed time the jars would be in alphabetical order, and Spring's after many others. -->
    <project.build.outputTimestamp/>
  </properties>

  <modules>
    <module>plain</module>
    <module>slim</module>
    <module>complete</module>
    <module>jobs</module>
  </modules>

  <build>
    <finalName>application</finalName>
    <sourceDirectory>${project.basedir}/../src/main/java</sourceDirectory>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- For StartupClassesTests and JobsOnlyStartTests. -->
            <id>class-path</id>
            <phase>process-classes</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputFile>${project.build.directory}/${classes.folder}runtime.classpath</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Only the benchmark needs the other applications, and executable jars. -->
      <id>bench</id>
      <modules>
        <module>jdbc</module>
      </modules>
      <build>
        <plugins>
          <plugin>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-maven-plugin</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
