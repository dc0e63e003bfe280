<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.inlay</groupId>
    <artifactId>inlay-tests</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>inlay-guest-applications</artifactId>
  <packaging>pom</packaging>
  <name>Inlay :: tests :: guest-applications</name>
  <description>Spring Boot applications with tests that must pass with each starter and without</description>

  <properties>
    <!-- The complete one: -Dguest.starter=inlay-spring-boot4-starter; with -Pboot3 inlay-spring-boot-starter -->
    <guest.starter>${application.starter}-slim</guest.starter>
    <guest.sources>src/test/java</guest.sources>
  </properties>

  <!-- Spring Boot configures applications depending on the class path, so applications with a similar one share a module. -->
  <modules>
    <module>command-line</module>
    <module>servlet</module>
    <module>reactive</module>
  </modules>

  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <testSourceDirectory>${guest.sources}</testSourceDirectory>
    <testResources>
      <!-- Excludes the logging configuration of the parent, so that the applications use Spring Boot's. -->
      <testResource>
        <directory>${project.basedir}/src/test/resources</directory>
      </testResource>
    </testResources>
  </build>

  <profiles>
    <profile>
      <!-- The same applications on Spring Boot 3.5, which has these classes in other packages. -->
      <id>boot3</id>
      <properties>
        <skipTests>false</skipTests>
        <guest.sources>target/boot3/java</guest.sources>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>imports-of-spring-boot-3</id>
                <phase>generate-test-sources</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <copy todir="target/boot3/java" overwrite="true">
                      <fileset dir="src/test/java" erroronmissingdir="false"/>
                      <filterchain>
                        <tokenfilter>
                          <replacestring from="org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc" to="org.springframework.boot.test.autoconfigure.web.servlet.AutoConfigureMockMvc"/>
                          <replacestring from="org.springframework.boot.data.jpa.test.autoconfigure." to="org.springframework.boot.test.autoconfigure.orm.jpa."/>
                          <replacestring from="org.springframework.boot.graphql.test.autoconfigure.tester." to="org.springframework.boot.test.autoconfigure.graphql.tester."/>
                          <replacestring from="org.springframework.boot.micrometer.tracing.test.autoconfigure.AutoConfigureTracing" to="org.springframework.boot.test.autoconfigure.actuate.observability.AutoConfigureObservability"/>
                          <replacestring from="@AutoConfigureTracing" to="@AutoConfigureObservability"/>
                          <replacestring from="org.springframework.boot.security.autoconfigure.actuate.web.servlet." to="org.springframework.boot.actuate.autoconfigure.security.servlet."/>
                          <replacestring from="org.springframework.boot.security.autoconfigure.web.servlet.ServletWebSecurityAuto" to="org.springframework.boot.autoconfigure.security.servlet.SecurityAuto"/>
                          <replacestring from=" ServletWebSecurityAutoConfiguration" to=" SecurityAutoConfiguration"/>
                          <replacestring from="{ServletWebSecurityAutoConfiguration" to="{SecurityAutoConfiguration"/>
                          <replacestring from="org.springframework.batch.core.job.Job" to="org.springframework.batch.core.Job"/>
                          <replacestring from="org.springframework.batch.core.step.Step" to="org.springframework.batch.core.Step"/>
                          <replacestring from="org.springframework.batch.infrastructure.item." to="org.springframework.batch.item."/>
                          <replacestring from="org.springframework.boot.jdbc.autoconfigure." to="org.springframework.boot.autoconfigure.jdbc."/>
                          <replacestring from="org.springframework.boot.data.redis.autoconfigure." to="org.springframework.boot.autoconfigure.data.redis."/>
                          <replacestring from="DataRedisAutoConfiguration" to="RedisAutoConfiguration"/>
                          <replacestring from="DataRedisReactiveAutoConfiguration" to="RedisReactiveAutoConfiguration"/>
                          <replacestring from="org.springframework.boot.restclient.RestTemplateBuilder" to="org.springframework.boot.web.client.RestTemplateBuilder"/>
                          <replacestring from="tools.jackson.databind.ObjectMapper" to="com.fasterxml.jackson.databind.ObjectMapper"/>
                        </tokenfilter>
                      </filterchain>
                    </copy>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Set -DwithoutStarter to run the same tests without the starter. -->
    <profile>
      <id>starter</id>
      <activation>
        <property>
          <name>!withoutStarter</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.inlay</groupId>
          <artifactId>${guest.starter}</artifactId>
        </dependency>
        <!-- As in the complete starter. -->
        <dependency>
          <groupId>dev.inlay</groupId>
          <artifactId>inlay-component-postgres</artifactId>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
