<!-- The Maven settings of the images' build, unless MAVEN_SETTINGS names another file. -->
<settings xmlns="http://maven.apache.org/SETTINGS/1.2.0"/>
