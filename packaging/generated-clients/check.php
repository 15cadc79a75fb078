<?php
// Calls a node through the generated PHP client. Run by packaging/check-generated-clients.

use Tidemark\Api\{FilesApi, IDsApi, NamespacesApi, TransactionsApi};
use Tidemark\Configuration;
use Tidemark\Model\{GenerateRequest, NamespaceRule, SnowflakeLayout};

[, $url, $client] = $argv;

require 'GuzzleHttp/autoload.php';
spl_autoload_register(function (string $class) use ($client) {
    if (str_starts_with($class, 'Tidemark\\')) {
        require "$client/lib" . strtr(strstr($class, '\\'), '\\', '/') . '.php';
    }
});

function expect(mixed $got, mixed $want): void
{
    if ($got !== $want) {
        throw new Exception(sprintf('got %s, want %s', json_encode($got), json_encode($want)));
    }
}

$http = new GuzzleHttp\Client(['timeout' => 60]);
$config = (new Configuration())->setHost($url);
$ids = new IDsApi($http, $config);
$files = new FilesApi($http, $config);
$namespaces = new NamespacesApi($http, $config);

// The client sends every boolean of a query, as 0 or 1.
$file = "id\nINV-001\n";
expect($files->importFile('php', $file, allow_missing_refs: true, dry_run: true)->getDryRun(), true);
expect($ids->listDocuments('php')->getDocuments(), []);
expect($files->importFile('php', $file, allow_missing_refs: true)->getImported(), 1);
$files->reconcileDocuments('php', $file);
expect((new TransactionsApi($http, $config))->listCompensations()->getCompensations(), []);

$request = new GenerateRequest(['namespace' => 'php', 'ref' => 'order-2']);
expect($ids->generateIds(generate_request: $request)->getId(), 'INV-002');

$epoch = '2020-01-01T00:00:00.657Z';
$layout = new SnowflakeLayout(['epoch' => $epoch]);
$rule = new NamespaceRule(['kind' => 'snowflake', 'layout' => $layout, 'workers' => '512-1023']);
$namespaces->putNamespace('messages', namespace_rule: $rule);
$patched = $namespaces->patchNamespace('messages', namespace_rule: new NamespaceRule(['description' => 'chat']));
expect($patched->getLayout()->getEpoch(), $epoch);
expect($patched->getWorkers(), '512-1023');
