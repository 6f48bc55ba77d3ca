@echo off
rem Starts the Pileus console on Windows, with the installer's Java, or else that of JAVA_HOME or PATH.
setlocal DisableDelayedExpansion
set "PILEUS_HOME=%~dp0"
if not exist "%PILEUS_HOME%lib\console.options" goto incomplete

set "PILEUS_OPTIONS=console"
set "PILEUS_MAIN=dev.pileus.desktop.ConsoleMain"
for %%C in (check diagnose compare plan apply maintain backup copy history login logout accept-certificate completion) do if "%~1"=="%%C" set "PILEUS_OPTIONS=command"
if "%PILEUS_OPTIONS%"=="command" set "PILEUS_MAIN=dev.pileus.command.CommandMain"
for %%C in (apply backup copy) do if "%~1"=="%%C" set "PILEUS_OPTIONS=transfer"

set "PILEUS_JAVA=%PILEUS_HOME%runtime\bin\java"
if exist "%PILEUS_JAVA%.exe" goto run
set "PILEUS_JAVA=java"
if defined JAVA_HOME set "PILEUS_JAVA=%JAVA_HOME%\bin\java"
rem Drops the quotes that set JAVA_HOME="C:\Program Files\Java" leaves in the value.
set "PILEUS_JAVA=%PILEUS_JAVA:"=%"
rem An older Java cannot load the class.
"%PILEUS_JAVA%.exe" --dry-run -cp "%PILEUS_HOME%lib\*" dev.pileus.command.CommandMain >nul 2>&1
if not "%ERRORLEVEL%"=="0" goto refuse

:run
set "PILEUS_DOOR=-Dpileus.door=%PILEUS_HOME%pileus.cmd"
if "%~1"=="sandbox" goto sandbox
if "%~1"=="" goto detach
"%PILEUS_JAVA%.exe" "@%PILEUS_HOME%lib\%PILEUS_OPTIONS%.options" "%PILEUS_DOOR%" -cp "%PILEUS_HOME%lib\*" %PILEUS_MAIN% %*
exit /b %ERRORLEVEL%

:sandbox
"%PILEUS_JAVA%.exe" "@%PILEUS_HOME%lib\engine\admin.options" "%PILEUS_DOOR%" -jar "%PILEUS_HOME%lib\engine\admin.jar" %*
exit /b %ERRORLEVEL%

:detach
rem After a double click no terminal stays open: closing it would end the console without a question.
start "" "%PILEUS_JAVA%w.exe" "@%PILEUS_HOME%lib\console.options" "%PILEUS_DOOR%" -cp "%PILEUS_HOME%lib\*" %PILEUS_MAIN%
exit /b 0

:incomplete
>&2 echo pileus: the folder "%PILEUS_HOME%lib" is missing. Extract the whole archive first.
goto fail

:refuse
set "PILEUS_PROBLEM=is older"
"%PILEUS_JAVA%.exe" -version >nul 2>&1
if not "%ERRORLEVEL%"=="0" set "PILEUS_PROBLEM=is missing or does not start"
>&2 echo pileus: needs Java 25 or newer, but "%PILEUS_JAVA%.exe" %PILEUS_PROBLEM%.
>&2 echo Install it, for example from https://adoptium.net, or set JAVA_HOME to its folder.

:fail
rem After a double click the window would close with the message.
if "%~1"=="" pause
rem To monitoring, 1 means warnings.
if "%~1"=="check" exit /b 3
if "%~1"=="compare" exit /b 3
exit /b 1
