<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.pileus</groupId>
    <artifactId>pileus</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>pileus-engine</artifactId>
  <packaging>pom</packaging>
  <name>Pileus engine</name>

  <modules>
    <module>base</module>
    <module>api</module>
    <module>trust</module>
    <module>starlark</module>
    <module>scriptlet</module>
    <module>client</module>
    <module>cloud</module>
    <module>database</module>
    <module>domain</module>
    <module>runtime</module>
    <module>testkit</module>
    <module>server</module>
    <module>cli</module>
    <module>contract</module>
    <module>bench</module>
  </modules>
</project>
