@echo off
rem Called by every batch file that starts a JVM. Fails with advice if the Java in the variable JAVA cannot run NGrid.
setlocal
set NGRID_JAVA=0
for /f tokens^=2^ delims^=.-_+^" %%j in ('"%JAVA%" -fullversion 2^>^&1') do set NGRID_JAVA=%%j
if %NGRID_JAVA% GEQ 25 exit /b 0
echo NGrid needs Java 25 or later, which "%JAVA%" is not. Set JAVA_HOME to such a JDK or JRE, for example in bin\setenv.bat. 1>&2
exit /b 2
