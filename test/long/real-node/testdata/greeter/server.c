// Responds to every request with $GREETING and the name of its host.
#include <netinet/in.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

int main(void) {
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(8080)};
  int server = socket(AF_INET, SOCK_STREAM, 0);
  if (bind(server, (struct sockaddr *)&address, sizeof address) || listen(server, 16)) {
    perror("listen");
    return 1;
  }
  signal(SIGCHLD, SIG_IGN);
  fputs("listening on 8080\n", stderr);

  for (;;) {
    int client = accept(server, NULL, NULL);
    if (fork() == 0) {
      char line[8192];
      FILE *request = fdopen(client, "r");
      while (fgets(line, sizeof line, request) && strcmp(line, "\r\n")) {}
      dprintf(client, "HTTP/1.0 200 OK\r\nContent-Type: text/html\r\n\r\n<h1>%s, says build %d on %s</h1>",
              getenv("GREETING"), BUILD, getenv("HOSTNAME"));
      return 0;
    }
    close(client);
  }
}
