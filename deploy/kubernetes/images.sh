# Builds the images and loads them into every node. There is no registry.
# shellcheck shell=bash source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/common.sh"

# Sets $layer to a tar file with the files of Tidemark's image. Builds it, unless the cache has one of the same inputs.
provide_layer() { # JDK
  local begun=$SECONDS inputs work
  [ -f "$checkout/cluster-tools/target/tidemark/tidemark.jar" ] \
    || fail "there is no distribution; build it with: ./tidemark version"
  inputs=$(cd "$checkout" && find "$1/release" cluster-tools/target/tidemark/{tidemark.jar,lib,conf,native} \
    docker/{Dockerfile,conf,pack} packaging/own-runtime deploy/kubernetes/{common.sh,pack-image} -type f -exec cksum {} + \
    | sort | sha256sum)
  layer=$cache/layers/${inputs:0:16}.tar
  [ ! -f "$layer" ] || return 0
  echo "building the image"
  work=$state/image
  mkdir -p "$work" "$cache/layers"
  unshare --mount --net --pid --fork --kill-child --mount-proc "$parts/pack-image" "$work" "$1" >"$state/log/image" 2>&1 \
    || fail "can't build the image: $(tail -n 20 "$state/log/image")"
  find "$cache/layers" -type f -mmin +60 -delete # Another run may be about to load a newer one.
  tar -C "$work/final" --numeric-owner -cf "$layer.$$" .
  mv "$layer.$$" "$layer"
  echo "MEASURED kubernetes_image_seconds=$((SECONDS - begun))"
}

# Prints the image's configuration, from the last stage of the Dockerfile.
image_config() {
  jq -Rs 'gsub("\\\\\n"; "") | split("\nFROM ")[-1] | split("\n") as $lines
    | def all_of($word): $lines[] | select(startswith($word + " ")) | ltrimstr($word + " ");
    {Env: [all_of("ENV") | splits(" +")], User: all_of("USER"), StopSignal: all_of("STOPSIGNAL"),
     Volumes: {(all_of("VOLUME")): {}}, Entrypoint: all_of("ENTRYPOINT") | fromjson, Cmd: all_of("CMD") | fromjson}' \
    "$checkout/docker/Dockerfile"
}

# Imports an image of one layer, in the format of 'docker save'. A name needs a host, and a tag other than "latest",
# which the kubelet would try to pull.
load_image() { # LAYER CONFIG NAME...
  local work n imports=()
  work=$(mktemp -d -p "$state")
  ln -s "$1" "$work/layer.tar"
  jq -n --arg architecture "$(dpkg --print-architecture)" --argjson config "$2" \
    --arg digest "sha256:$(openssl dgst -sha256 -r "$1" | cut -d' ' -f1)" \
    '{$architecture, os: "linux", $config, rootfs: {type: "layers", diff_ids: [$digest]}}' >"$work/config.json"
  jq -n '[{Config: "config.json", RepoTags: $ARGS.positional, Layers: ["layer.tar"]}]' --args "${@:3}" >"$work/manifest.json"
  for n in "${nodes[@]}"; do
    tar -C "$work" -chf - manifest.json config.json layer.tar | ctr_of "$n" images import - >/dev/null &
    imports+=($!)
  done
  for n in "${imports[@]}"; do wait "$n"; done
  rm -rf "$work"
}

# Tidemark's image gets the tags 1 and 2, so that there is something to upgrade to.
load_images() { # JDK
  mkdir -p "$state/pause"
  cp "$(find "$cache/deb" -type f -path '*/bin/busybox')" "$state/pause/sleep"
  tar -C "$state/pause" -cf "$state/pause.tar" .
  load_image "$state/pause.tar" '{"User":"65535:65535","Entrypoint":["/sleep","2147483647"]}' tidemark.test/pause:1
  provide_layer "$1"
  load_image "$layer" "$(image_config)" "$repository:1" "$repository:2"
}
