@echo off
rem Starts the Pileus console on Windows, with the Java of JAVA_HOME or else of PATH.
setlocal DisableDelayedExpansion
set "PILEUS_JAVA=java.exe"
if defined JAVA_HOME set "PILEUS_JAVA=%JAVA_HOME%\bin\java.exe"

set "PILEUS_PROBLEM=is missing or does not start"
"%PILEUS_JAVA%" -version >nul 2>&1 || goto refuse
set "PILEUS_PROBLEM=is older"
"%PILEUS_JAVA%" -version 2>&1 | findstr /r /c:"version .2[5-9]" /c:"version .[3-9][0-9]" >nul || goto refuse

set "PILEUS_OPTIONS=console"
set "PILEUS_MAIN=dev.pileus.desktop.ConsoleMain"
for %%C in (check plan apply maintain history completion) do if "%~1"=="%%C" set "PILEUS_OPTIONS=command"
if "%PILEUS_OPTIONS%"=="command" set "PILEUS_MAIN=dev.pileus.command.CommandMain"
"%PILEUS_JAVA%" "@%~dp0lib\%PILEUS_OPTIONS%.options" -cp "%~dp0lib\*" %PILEUS_MAIN% %*
exit /b %ERRORLEVEL%

:refuse
>&2 echo pileus: needs Java 25 or newer, but "%PILEUS_JAVA%" %PILEUS_PROBLEM%.
>&2 echo Install it, for example from https://adoptium.net, or set JAVA_HOME to its folder.
rem After a double click the window would close with the message.
if "%~1"=="" pause
rem To monitoring, 1 means warnings.
if "%~1"=="check" exit /b 3
exit /b 1
