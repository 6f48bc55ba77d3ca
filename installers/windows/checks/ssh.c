/*
 * Stands in for the ssh.exe of Windows. Splits its command line as every C program there does, and passes the words
 * to the ssh of Linux. That cannot use Wine's pipes, so its input and output go through files in the current folder.
 */
#include <fcntl.h>
#include <io.h>
#include <stdio.h>
#include <windows.h>

typedef LONG(WINAPI *Spawn)(char *const words[], int wait);

static void copy(FILE *from, FILE *to) {
    for (int byte; (byte = getc(from)) != EOF;) putc(byte, to);
    fclose(from);
    fclose(to);
}

int main(int count, char **arguments) {
    char input[32], output[32], script[128];
    snprintf(input, sizeof input, "ssh-%lu.in", GetCurrentProcessId());
    snprintf(output, sizeof output, "ssh-%lu.out", GetCurrentProcessId());
    snprintf(script, sizeof script, "exec /usr/bin/ssh \"$@\" <%s >%s 2>&1", input, output);

    char *words[count + 4];
    words[0] = "/bin/sh";
    words[1] = "-c";
    words[2] = script;
    memcpy(words + 3, arguments, (count + 1) * sizeof *words);

    _setmode(_fileno(stdin), _O_BINARY);
    _setmode(_fileno(stdout), _O_BINARY);
    copy(stdin, fopen(input, "wb"));
    Spawn spawn = (Spawn)(void *)GetProcAddress(GetModuleHandleA("ntdll"), "__wine_unix_spawnvp");
    int status = spawn(words, TRUE);
    copy(fopen(output, "rb"), stdout);
    return status;
}
