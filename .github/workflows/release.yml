# A tag vX.Y.Z publishes that version: the wheel and the sdist to PyPI, and then the image.
#
# Set up once:
#   On PyPI, a trusted publisher with the workflow release.yml and the environment pypi.
#   The variable IMAGE, as REGISTRY/OWNER/NAME. Without it no image is published.
#   For GitHub's own registry, the variable USE_GITHUB_TOKEN as true. For another one, the variable REGISTRY_USER and
#   the secret REGISTRY_PASSWORD.
name: Release
on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]
permissions: {}
concurrency:
  group: release-${{ github.ref }}

jobs:
  build:
    name: Build and check the packages
    runs-on: ubuntu-latest
    timeout-minutes: 20
    permissions:
      contents: read
    steps:
    - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
      with:
        persist-credentials: false
    - name: Check that the tag is the version
      run: |
        version=$(PYTHONPATH=src python3 -B -c 'import quorate; print(quorate.__version__)')
        if [ "$GITHUB_REF_NAME" != "v$version" ]; then
          echo "::error::The tag is $GITHUB_REF_NAME, but the version is $version."
          exit 1
        fi
    - run: make test
    - run: make dist
    - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
      with:
        name: dist
        path: dist/quorate-*
        if-no-files-found: error

  pypi:
    name: Publish to PyPI
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 10
    environment: pypi
    permissions:
      id-token: write # trusted publishing; this job runs no code of the repository
    steps:
    - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
      with:
        name: dist
        path: dist
    # A branch, as its makers advise: an older release refuses the metadata of a newer build backend.
    - uses: pypa/gh-action-pypi-publish@release/v1

  image:
    name: Publish the image
    needs: pypi
    if: vars.IMAGE != ''
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: read
      packages: write # for GitHub's own registry
    env:
      IMAGE: ${{ vars.IMAGE }}
    steps:
    - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
      with:
        persist-credentials: false
    - name: Build the image and run it
      run: |
        docker build --file Containerfile --tag "$IMAGE:${GITHUB_REF_NAME#v}" \
          --label "org.opencontainers.image.version=${GITHUB_REF_NAME#v}" \
          --label "org.opencontainers.image.revision=$GITHUB_SHA" \
          --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" .
        docker run --rm --network none --volume "$PWD/examples:/work:ro" "$IMAGE:${GITHUB_REF_NAME#v}" \
          rehearse etcd.yaml --drill node-drain
    - name: Push it
      env:
        REGISTRY_USER: ${{ vars.REGISTRY_USER || github.actor }}
        REGISTRY_PASSWORD: ${{ vars.USE_GITHUB_TOKEN == 'true' && github.token || secrets.REGISTRY_PASSWORD }}
      run: |
        docker login "${IMAGE%%/*}" --username "$REGISTRY_USER" --password-stdin <<< "$REGISTRY_PASSWORD"
        docker push "$IMAGE:${GITHUB_REF_NAME#v}"
