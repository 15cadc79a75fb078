// Starts Swagger UI on /docs.

/** @type {(options: object) => void} Defined by swagger-ui-bundle.js. */
const swaggerUi = Reflect.get(window, 'SwaggerUIBundle');

/** Bodies for a first try. Swagger UI would fill in every field, and some exclude each other. */
const EXAMPLES = new Map([
  ['post /generate', { format: 'uuid7', count: 3 }],
  ['post /v1/generate', { format: 'uuid7', count: 3 }],
  ['put /v1/namespaces/{name}', { kind: 'sequence', template: 'ORD-{seq:6}' }],
]);

const spec = await (await fetch('/openapi.json')).json();
spec.info.description = `${spec.info.description ?? ''}\n\n[Open the console](${location.origin}/console)`;
spec.externalDocs = { description: 'OpenAPI document', url: `${location.origin}/openapi.json` };

for (const [path, operations] of Object.entries(spec.paths)) {
  for (const [method, operation] of Object.entries(operations)) {
    // Swagger UI doesn't show the roles of a security requirement, which are the route's permissions.
    const permission = operation.security?.[0]?.bearer?.[0];
    if (permission) {
      operation.description = `${operation.description ?? ''}\n\nRequires the permission \`${permission}\`.`;
    }
    // All errors have the schema Problem, and an example of each would fill many screens.
    for (const response of Object.values(operation.responses)) {
      if (response.content?.['application/problem+json']) delete response.content;
    }
    const example = EXAMPLES.get(`${method} ${path}`);
    if (example) {
      operation.requestBody.content['application/json'].example = example;
    }
  }
}

const theme = localStorage.getItem('tidemark.theme');
document.documentElement.classList.toggle(
  'dark-mode',
  theme ? theme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches,
);

swaggerUi({
  spec,
  dom_id: '#reference',
  filter: true,
  deepLinking: true,
  defaultModelsExpandDepth: 0,
  // A link must not be able to load another document, and the validator is on another host.
  queryConfigEnabled: false,
  validatorUrl: null,
});
