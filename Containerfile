# docker build -f Containerfile -t quorate .
# docker run --rm -v "$PWD:/work:ro" quorate audit .
# docker run --rm -v "$PWD:/work" --user "$(id -u)" -p 6443:6443 quorate sim up --port 6443 --listen 0.0.0.0
FROM docker.io/library/python:3.12-slim AS build
COPY pyproject.toml uv.lock README.md LICENSE /source/
COPY src /source/src
COPY tools/build_hook.py /source/tools/
RUN pip install --no-cache-dir uv \
    && uv export --quiet --project /source --frozen --no-default-groups --no-emit-project --output-file /source/locked.txt \
    && python -m venv --without-pip /opt/quorate \
    && pip --python /opt/quorate install --no-cache-dir --require-hashes --requirement /source/locked.txt \
    && pip --python /opt/quorate install --no-cache-dir --no-deps /source

FROM docker.io/mambaorg/micromamba:2 AS programs
USER root
COPY tools/helm.sh /source/tools/
RUN /source/tools/helm.sh

FROM docker.io/library/python:3.12-slim
LABEL org.opencontainers.image.title=quorate org.opencontainers.image.licenses=Apache-2.0
COPY --from=build /opt/quorate /opt/quorate
COPY --from=programs /source/.tools/charts/bin/ /usr/local/bin/
ENV PATH=/opt/quorate/bin:$PATH HOME=/tmp
USER 65532:65532
WORKDIR /work
ENTRYPOINT ["quorate"]
