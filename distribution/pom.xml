<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.inlay</groupId>
    <artifactId>inlay-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>inlay-distribution</artifactId>
  <packaging>pom</packaging>
  <name>Inlay :: distribution</name>
  <description>The archive with the command line interface, the sidecar, the control plane and the charts</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <archive.name>inlay-${project.version}</archive.name>
  </properties>

  <!-- Only for the order of the build: the programs are taken from their folders, with their launchers. -->
  <dependencies>
    <dependency>
      <groupId>dev.inlay</groupId>
      <artifactId>inlay-cli</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>dev.inlay</groupId>
      <artifactId>inlay-sidecar</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>dev.inlay</groupId>
      <artifactId>inlay-control-plane</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <tar destfile="${project.build.directory}/${archive.name}.tar.gz" compression="gzip" longfile="posix">
                  <tarfileset dir="src/main/archive" includes="README.md" prefix="${archive.name}"/>
                  <tarfileset dir=".." includes="LICENSE" prefix="${archive.name}"/>
                  <tarfileset dir="../cli/src/main/launcher" prefix="${archive.name}"/>
                  <tarfileset dir="../cli/target" includes="inlay-cli.jar" prefix="${archive.name}"/>
                  <tarfileset dir="../sidecar/target" includes="inlay-sidecar.jar,inlay-sidecar.classlist,modules/*"
                              prefix="${archive.name}"/>
                  <tarfileset dir="../control-plane/target" includes="inlay-control-plane.jar,inlay-control-plane.classlist"
                              prefix="${archive.name}"/>
                  <tarfileset dir="src/main/archive/bin" filemode="755" prefix="${archive.name}/bin"/>
                  <tarfileset dir="../sidecar/target/bin" filemode="755" prefix="${archive.name}/bin"/>
                  <tarfileset dir="../control-plane/target/bin" filemode="755" prefix="${archive.name}/bin"/>
                  <tarfileset dir="../k8s/charts" includes="inlay/**,order-demo/**" excludes="inlay/crds/**"
                              prefix="${archive.name}/charts"/>
                  <tarfileset dir="../k8s/crds" prefix="${archive.name}/charts/inlay/crds"/>
                </tar>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
