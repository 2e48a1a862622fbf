# docker build -f Containerfile -t quorate .
# docker run --rm -v "$PWD:/work:ro" quorate audit .
# docker run --rm -v "$PWD:/work" --user "$(id -u)" -p 6443:6443 quorate sim up --port 6443 --listen 0.0.0.0
FROM docker.io/library/python:3.12-slim AS build
COPY pyproject.toml requirements.lock README.md LICENSE /source/
COPY src /source/src
COPY tools/build_hook.py /source/tools/
RUN python -m venv /opt/quorate && /opt/quorate/bin/pip install --no-cache-dir -c /source/requirements.lock /source \
    && /opt/quorate/bin/pip uninstall --yes pip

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
