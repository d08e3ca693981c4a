@echo off
rem Called by every batch file that starts a JVM. Fails with advice if the Java in the variable JAVA cannot run NGrid.
setlocal
rem These variables can name an agent, which is meant for the node.
set JAVA_TOOL_OPTIONS=
set JDK_JAVA_OPTIONS=
"%JAVA%" -Xmx32m --dry-run -jar "%~dp0ngrid-launcher.jar" >nul 2>&1
if not errorlevel 1 exit /b 0
echo NGrid needs Java 25 or later, which "%JAVA%" is not. Set JAVA_HOME to such a JDK or JRE, for example in bin\setenv.bat. 1>&2
exit /b 2
