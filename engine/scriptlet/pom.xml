<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.pileus</groupId>
    <artifactId>pileus-engine</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>pileus-scriptlet</artifactId>
  <name>Pileus engine: scriptlet</name>
  <description>Placement scriptlets as Incus 7 runs them.</description>

  <dependencies>
    <dependency>
      <groupId>dev.pileus</groupId>
      <artifactId>pileus-api</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.pileus</groupId>
      <artifactId>pileus-starlark</artifactId>
    </dependency>
  </dependencies>
</project>
