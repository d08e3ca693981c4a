@echo off
rem Called by the ngrid batch files. Applies Karaf's settings, and finds and checks Java.
set "DIRNAME=%~dp0"
if exist "%~dp0setenv.bat" call "%~dp0setenv.bat"
set "JAVA=java"
if defined JAVA_HOME set "JAVA=%JAVA_HOME%\bin\java.exe"
call "%~dp0ngrid-java.bat"
