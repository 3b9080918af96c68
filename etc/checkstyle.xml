<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- What a formatter and a compiler cannot see. Sizes are left to readers. -->
<module name="Checker">
  <property name="severity" value="error"/>
  <module name="SuppressWarningsFilter"/>
  <!-- every package says what it is for, what state it owns, and on which threads -->
  <module name="JavadocPackage"/>
  <module name="SuppressionSingleFilter">
    <property name="checks" value="JavadocPackage"/>
    <property name="files" value="[\\/]src[\\/](test|main[\\/]resources)[\\/]"/>
  </module>
  <module name="TreeWalker">
    <module name="SuppressWarningsHolder"/>
    <!-- catch-alls hide faults; the few edges where a thread must survive say so with @SuppressWarnings("IllegalCatch") and a reason -->
    <module name="IllegalCatch"/>
    <module name="OneTopLevelClass"/>
    <module name="OuterTypeFilename"/>
    <module name="AvoidStarImport"/>
    <module name="UnusedImports"/>
    <module name="RedundantImport"/>
    <module name="IllegalImport">
      <property name="illegalPkgs" value="sun, jdk.internal, junit.framework, org.junit.Assert"/>
    </module>
  </module>
</module>
