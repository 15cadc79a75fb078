// Starts Swagger UI on /docs.

const spec = await (await fetch('/openapi.json')).json();

// Swagger UI doesn't show the roles of a security requirement, which are the route's permissions.
for (const operation of Object.values(spec.paths).flatMap(Object.values)) {
  const permission = operation.security?.[0]?.bearer?.[0];
  if (permission) {
    operation.description = `${operation.description ?? ''}\n\nRequires the permission \`${permission}\`.`;
  }
}

SwaggerUIBundle({
  spec,
  dom_id: '#reference',
  deepLinking: true,
  defaultModelsExpandDepth: 0,
  // A link must not be able to load another document, and the validator is on another host.
  queryConfigEnabled: false,
  validatorUrl: null,
});
