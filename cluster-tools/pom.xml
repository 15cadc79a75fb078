<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.tidemark</groupId>
    <artifactId>tidemark</artifactId>
    <version>1.5.0</version>
  </parent>

  <artifactId>tidemark-cluster-tools</artifactId>
  <name>Tidemark cluster-tools</name>
  <description>The tidemark command, and the distribution</description>

  <properties>
    <test-fixtures.phase>package</test-fixtures.phase>
  </properties>

  <dependencies>
    <!-- First on the class path: its classes are too old for an AOT cache, so every command looks them up. -->
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.tidemark</groupId>
      <artifactId>tidemark-server</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <!-- For lib/archive. STS and SSO exchange tokens for credentials. -->
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>s3</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>sts</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>sso</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>ssooidc</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- Only for 'tidemark ship', which loads them from a separate directory. -->
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- Kafka's client needs it for OAUTHBEARER without declaring it. The version is the broker's. -->
    <dependency>
      <groupId>org.bitbucket.b_c</groupId>
      <artifactId>jose4j</artifactId>
      <version>0.9.7</version>
      <scope>provided</scope>
    </dependency>
    <!-- It also needs Jackson 2 for that. -->
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <version>2.23.0</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.tidemark</groupId>
      <artifactId>tidemark-server</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.tidemark</groupId>
      <artifactId>tidemark-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Many tests wait for a command's retries, so three classes run at a time. -->
          <properties>
            <configurationParameters>
              junit.jupiter.execution.parallel.enabled = true
              junit.jupiter.execution.parallel.mode.classes.default = concurrent
              junit.jupiter.execution.parallel.config.strategy = fixed
              junit.jupiter.execution.parallel.config.fixed.parallelism = 3
              junit.jupiter.execution.parallel.config.fixed.max-pool-size = 3
            </configurationParameters>
          </properties>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <mainClass>io.tidemark.tools.Tidemark</mainClass>
              <!-- A class path in a fixed order, which an AOT cache depends on. -->
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
            </manifest>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>distribution</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/main/assembly/distribution.xml</descriptor>
              </descriptors>
              <finalName>tidemark</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- The assembly would keep the jars of earlier versions beside the new ones. -->
            <id>delete-libraries</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete file="${project.build.directory}/tidemark/.built"/>
                <delete dir="${project.build.directory}/tidemark/lib"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <!--
              RocksDB's jar holds 15 native libraries. The distribution gets its classes, and the
              unpacked libraries of both stores for Linux and macOS on x86-64 and arm64.
              packaging/own-runtime keeps those of one platform.
            -->
            <id>native-libraries</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="home" location="${project.build.directory}/tidemark"/>
                <delete dir="${home}/native"/>
                <delete>
                  <fileset dir="${home}/lib" includes="rocksdbjni-*.jar"/>
                </delete>
                <zip destfile="${home}/lib/rocksdbjni-${rocksdb.version}.jar" filesonly="true" modificationtime="2000-01-01T12:00:00">
                  <zipfileset src="${org.rocksdb:rocksdbjni:jar}" excludes="librocksdbjni-*"/>
                </zip>
                <unzip src="${org.rocksdb:rocksdbjni:jar}" dest="${home}/native">
                  <patternset includes="*-linux64*.so,*-linux-aarch64*.so,*-osx-*.jnilib"/>
                  <!-- The names that RocksDB.loadLibrary(List) looks for. -->
                  <globmapper from="librocksdbjni-*" to="librocksdbjnijni-*"/>
                </unzip>
                <unzip src="${org.lmdbjava:native:jar}" dest="${home}/native">
                  <patternset includes="**/*.so"/>
                  <globmapper from="org/lmdbjava/native/*" to="liblmdb-*"/>
                </unzip>
                <unzip src="${com.github.jnr:jffi:jar:native}" dest="${home}/native/jffi">
                  <patternset includes="jni/x86_64-Linux/*,jni/aarch64-Linux/*,jni/Darwin/*"/>
                  <globmapper from="jni/*" to="*"/>
                </unzip>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>stamp</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- Deletes the AOT caches of the previous build. -->
                <delete>
                  <fileset dir="${project.build.directory}/tidemark" includes="*.aot*"/>
                </delete>
                <!--
                  A reproducible build gives every jar the same timestamp, but the JVM uses size and
                   timestamp to check that an AOT cache matches its jars.
                -->
                <touch>
                  <fileset dir="${project.build.directory}/tidemark" includes="*.jar,lib/*.jar"/>
                </touch>
                <!-- The launcher rebuilds if a source is newer than this file. -->
                <touch file="${project.build.directory}/tidemark/.built"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <configuration>
          <skip>false</skip>
          <skipAttach>true</skipAttach>
          <outputFormat>json</outputFormat>
          <projectType>application</projectType>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
