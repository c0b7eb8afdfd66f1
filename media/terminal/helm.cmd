@echo off
rem helm in Drydock's terminals. It always uses Drydock's cluster. kubectl.cmd explains the lines for PowerShell.
if not defined DRYDOCK_KUBECONFIG goto elsewhere
if not "%DRYDOCK_SHELL%"=="powershell" setlocal DisableDelayedExpansion
set "NODE_OPTIONS="
set "ELECTRON_RUN_AS_NODE=1"
set DRYDOCK_RUN="%DRYDOCK_NODE%" -- "%DRYDOCK_PROGRAMS%\cli.js" helm
if not "%DRYDOCK_SHELL%"=="powershell" goto inside
goto #_undefined_# 2>NUL || title %COMSPEC% & %DRYDOCK_RUN% %*
:inside
%DRYDOCK_RUN% %*
exit /b %ERRORLEVEL%
:elsewhere
echo This helm works in terminals of Drydock only.>&2
exit /b 1
