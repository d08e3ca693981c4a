@echo off
rem Run with --help for the usage.
setlocal
set "KARAF_SCRIPT=%~nx0"
call "%~dp0ngrid-env.bat"
if errorlevel 1 exit /b 2
"%JAVA%" -jar "%~dp0ngrid-launcher.jar" ngrid-export %*
exit /b %ERRORLEVEL%
