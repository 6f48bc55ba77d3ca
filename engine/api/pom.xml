<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.pileus</groupId>
    <artifactId>pileus-engine</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>pileus-api</artifactId>
  <name>Pileus engine: api</name>
  <description>The vocabulary of the REST API: records, errors, token codecs and YAML. No I/O.</description>

  <dependencies>
    <dependency>
      <groupId>dev.pileus</groupId>
      <artifactId>pileus-base</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
