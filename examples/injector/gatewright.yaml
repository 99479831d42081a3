deployment: { name: injector }
webhooks:
  databases.example.com:
    plugins:
      - plugin: ./database-login.ts
