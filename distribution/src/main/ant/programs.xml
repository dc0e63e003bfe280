<?xml version="1.0" encoding="UTF-8"?>
<!--
  What the packaging of the command line interface, the sidecar and the control plane has in common. Their POMs call these targets
  with the properties program, the name of the jar, and program.class.

  A jar that is shipped is shaded: it contains its libraries. With -Dprograms.linked=true it only names those in target/libraries,
  which takes a twentieth of the time. Then there are no class archives (training.skip) and no .tar.gz (archive.skip) either.
-->
<project name="programs" xmlns:unless="ant:unless">

  <!-- Linked is the default for verify, unless its tests are skipped.
       A profile cannot depend on the goal, so the command line is read. -->
  <condition property="programs.linked" else="false">
    <and>
      <matches string="${sun.java.command}" pattern="\sverify(\s|$)"/>
      <isfalse value="${skipTests}"/>
      <isfalse value="${maven.test.skip}"/>
    </and>
  </condition>
  <property name="training.skip" value="${programs.linked}"/>
  <property name="archive.skip" value="${programs.linked}"/>

  <property name="root" location="${basedir}/.."/>
  <property name="files" location="${project.build.directory}/${program}"/>

  <target name="-inputs">
    <union id="class-path">
      <path refid="maven.compile.classpath"/>
      <path refid="maven.runtime.classpath"/>
    </union>
    <pathconvert property="inputs" pathsep="${line.separator}">
      <sort>
        <resources refid="class-path"/>
      </sort>
    </pathconvert>
  </target>

  <!-- Deleted, not overwritten: a process that runs the old jar keeps it. -->
  <target name="-remove-outdated" depends="-inputs">
    <condition property="is-current">
      <and>
        <available file="${files}.inputs"/>
        <or>
          <istrue value="${programs.linked}"/>
          <not>
            <available file="${files}.linked"/>
          </not>
        </or>
        <resourcesmatch>
          <file file="${files}.inputs"/>
          <string value="${project.version} ${inputs}"/>
        </resourcesmatch>
        <uptodate targetfile="${files}.jar">
          <srcresources>
            <resources refid="class-path"/>
            <fileset dir="${project.build.outputDirectory}"/>
            <fileset dir="${basedir}" includes="pom.xml,src/main/modules/**"/>
            <file file="${root}/pom.xml"/>
            <file file="${ant.file.programs}"/>
          </srcresources>
        </uptodate>
      </and>
    </condition>
    <delete unless:set="is-current" includeemptydirs="true">
      <fileset dir="${project.build.directory}" includes="${program}.*,modules/**,libraries/inlay-*"/>
    </delete>
  </target>

  <target name="-link" if="${programs.linked}" unless="is-current">
    <!-- Copies, because later builds write into the jars of the other modules. -->
    <restrict id="libraries">
      <path refid="maven.runtime.classpath"/>
      <name name="*.jar"/>
    </restrict>
    <copy todir="${project.build.directory}/libraries" flatten="true">
      <resources refid="libraries"/>
    </copy>
    <pathconvert property="libraries" refid="libraries" pathsep=" " dirsep="/">
      <chainedmapper>
        <flattenmapper/>
        <globmapper from="*" to="libraries/*"/>
      </chainedmapper>
    </pathconvert>
    <jar destfile="${files}.jar" basedir="${project.build.outputDirectory}" level="1">
      <manifest>
        <attribute name="Main-Class" value="${program.class}"/>
        <attribute name="Implementation-Version" value="${project.version}"/>
        <attribute name="Enable-Native-Access" value="ALL-UNNAMED"/>
        <attribute name="Class-Path" value="${libraries}"/>
      </manifest>
    </jar>
    <touch file="${files}.linked" verbose="false"/>
  </target>

  <!-- The POM loads shade.properties, and shades if that is still needed. -->
  <target name="prepare" depends="-remove-outdated,-link">
    <condition property="shade.skip" value="true" else="${programs.linked}">
      <isset property="is-current"/>
    </condition>
    <echoproperties prefix="shade.skip" destfile="${project.build.directory}/shade.properties"/>
  </target>

  <!-- Its file tells the script inlay, too, that the jar is complete. -->
  <target name="record-inputs" depends="-inputs">
    <echo file="${files}.inputs" message="${project.version} ${inputs}"/>
  </target>

  <target name="-is-trained">
    <condition property="needs-training">
      <and>
        <isfalse value="${training.skip}"/>
        <not>
          <and>
            <available file="${files}.jsa"/>
            <!-- A JVM reads only archives of its own making. -->
            <available file="${project.build.directory}/training/java-${java.vm.version}"/>
            <uptodate targetfile="${files}.classlist">
              <srcfiles dir="${root}/testkit/src/main/java"/>
            </uptodate>
          </and>
        </not>
      </and>
    </condition>
  </target>

  <!-- Records the classes that the program loads; images and the .tar.gz make an archive for their own JVM from the list. -->
  <target name="train" depends="-is-trained" if="needs-training">
    <delete file="${files}.jsa"/>
    <delete dir="${project.build.directory}/training"/>
    <mkdir dir="${project.build.directory}/training"/>
    <java classname="${training.class}" fork="true" failonerror="true">
      <classpath refid="maven.test.classpath"/>
      <jvmarg value="-XX:TieredStopAtLevel=1"/>
      <jvmarg value="-XX:+UseSerialGC"/>
      <arg value="${files}.jar"/>
      <arg value="${project.build.directory}/training"/>
      <arg value="${files}.classlist"/>
    </java>
    <exec executable="${java.home}/bin/java" failonerror="true">
      <arg value="-Xshare:dump"/>
      <arg value="-XX:SharedClassListFile=${files}.classlist"/>
      <arg value="-XX:SharedArchiveFile=${files}.jsa"/>
      <arg value="-XX:+UseSerialGC"/>
      <arg value="--enable-native-access=ALL-UNNAMED"/>
      <arg value="-Xlog:disable"/>
      <arg value="-Xlog:all=error:stderr"/>
      <arg value="-jar"/>
      <arg value="${files}.jar"/>
    </exec>
    <touch file="${project.build.directory}/training/java-${java.vm.version}" verbose="false"/>
  </target>

  <!-- Gives the copies of charts below the folder charts the version of this build. Those of the checkout have the default. -->
  <target name="version-charts">
    <loadfile property="default-version" srcfile="${root}/k8s/charts/inlay/Chart.yaml" encoding="UTF-8">
      <filterchain>
        <containsregex pattern="^appVersion: (.*)" replace="\1"/>
        <striplinebreaks/>
      </filterchain>
    </loadfile>
    <condition property="is-default-version">
      <equals arg1="${project.version}" arg2="${default-version}"/>
    </condition>
    <replaceregexp unless:set="is-default-version" match="^(version|appVersion|  tag): .*" replace="\1: ${project.version}"
                   flags="gm" encoding="UTF-8">
      <fileset dir="${charts}" includes="**/Chart.yaml,**/values.yaml"/>
    </replaceregexp>
  </target>

  <target name="archive" unless="${archive.skip}">
    <property name="name" value="inlay-${project.version}"/>
    <property name="charts" location="${project.build.directory}/charts"/>
    <delete dir="${charts}"/>
    <!-- With their times, so that the archive is written only if something has changed. -->
    <copy todir="${charts}" preservelastmodified="true">
      <fileset dir="${root}/k8s/charts" includes="inlay/**,order-demo/**" excludes="inlay/crds/**"/>
    </copy>
    <antcall target="version-charts"/>
    <tar destfile="${project.build.directory}/${name}.tar.gz" compression="gzip" longfile="posix">
      <tarfileset dir="src/main/archive" includes="README.md" prefix="${name}"/>
      <tarfileset dir="${root}" includes="LICENSE" prefix="${name}"/>
      <tarfileset dir="${root}/cli/src/main/launcher" prefix="${name}"/>
      <tarfileset dir="${root}/cli/target" includes="inlay-cli.jar" prefix="${name}"/>
      <tarfileset dir="${root}/sidecar/target" includes="inlay-sidecar.jar,inlay-sidecar.classlist,modules/*,modules/aes/*/com/**"
                  prefix="${name}"/>
      <tarfileset dir="${root}/control-plane/target" includes="inlay-control-plane.jar,inlay-control-plane.classlist"
                  prefix="${name}"/>
      <tarfileset dir="src/main/archive/bin" filemode="755" prefix="${name}/bin"/>
      <tarfileset dir="${root}/sidecar/target/bin" filemode="755" prefix="${name}/bin"/>
      <tarfileset dir="${root}/control-plane/target/bin" filemode="755" prefix="${name}/bin"/>
      <tarfileset dir="${root}/monitoring" prefix="${name}/monitoring"/>
      <tarfileset dir="${charts}" prefix="${name}/charts"/>
      <tarfileset dir="${root}/k8s/crds" prefix="${name}/charts/inlay/crds"/>
    </tar>
  </target>
</project>
