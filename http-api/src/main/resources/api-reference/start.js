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
spec.externalDocs = { description: 'OpenAPI document', url: `${location.origin}/openapi.json` };

for (const [path, operations] of Object.entries(spec.paths)) {
  for (const [method, operation] of Object.entries(operations)) {
    // Swagger UI doesn't show the roles of a security requirement, which are the route's permissions.
    const permission = operation.security?.[0]?.bearer?.[0];
    if (permission) {
      operation.description = `${operation.description ?? ''}\n\nRequires the permission \`${permission}\`.`;
    }
    const example = EXAMPLES.get(`${method} ${path}`);
    if (example) {
      operation.requestBody.content['application/json'].example = example;
    }
  }
}

swaggerUi({
  spec,
  dom_id: '#reference',
  deepLinking: true,
  defaultModelsExpandDepth: 0,
  // A link must not be able to load another document, and the validator is on another host.
  queryConfigEnabled: false,
  validatorUrl: null,
});
