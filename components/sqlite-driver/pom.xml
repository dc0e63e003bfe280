<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.inlay</groupId>
    <artifactId>inlay-components</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>inlay-sqlite-driver</artifactId>
  <name>Inlay :: components :: sqlite driver</name>
  <description>org.xerial:sqlite-jdbc with the native libraries for 8 of its 20 systems, which is a third of its size</description>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>driver</id>
            <phase>process-resources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.xerial</groupId>
                  <artifactId>sqlite-jdbc</artifactId>
                  <version>${sqlite-jdbc.version}</version>
                  <excludes>org/sqlite/native/FreeBSD/**,org/sqlite/native/Linux-Android/**,org/sqlite/native/*/x86/**,org/sqlite/native/*/arm*/**,org/sqlite/native/*/ppc64/**,org/sqlite/native/*/riscv64/**,META-INF/MANIFEST.MF,META-INF/versions/9/module-info.class</excludes>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.outputDirectory}</outputDirectory>
              <markersDirectory>${project.build.directory}/${classes.folder}markers</markersDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
