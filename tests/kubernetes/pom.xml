<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.inlay</groupId>
    <artifactId>inlay-tests</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>inlay-kubernetes-tests</artifactId>
  <name>Inlay :: tests :: kubernetes</name>
  <description>Tests that install Inlay on a real Kubernetes cluster</description>

  <properties>
    <!-- Skipped by default, because the tests need a cluster. Enabled by the profile below. -->
    <skipTests>true</skipTests>
    <!-- StepSummary takes the place of the listener that hides output: these tests run for minutes. -->
    <buildhelper.addtestresource.skip>true</buildhelper.addtestresource.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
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
          <systemPropertyVariables>
            <inlay.root>${maven.multiModuleProjectDirectory}</inlay.root>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- KUBECONFIG=… ./mvnw -Pe2e -pl tests/kubernetes verify, see README.md. -->
      <id>e2e</id>
      <properties>
        <skipTests>false</skipTests>
      </properties>
    </profile>
  </profiles>
</project>
