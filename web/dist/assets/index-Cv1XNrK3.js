const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./runchart-CA1EpiVa.js","./datatable-CTlc9ZDm.js","./datatable-C0wapvRO.css","./runchart-BD6x3-rT.css","./preview-CXXyGjwT.js","./words-BZ_AmTdo.js","./code-BZTJvN8k.js","./dist-BPaDgtOv.js","./platform-Dy4LTQEH.js","./picture-C2kxDtci.js","./canvas-JIOQVOPd.js","./arrow-up-tPIdmE93.js","./questions-0iv5JIFK.js","./lineage-8BYdQbLE.js","./effects-BxmNM1pR.js","./toolbar-CCyunDzj.js","./export-BE7M2we4.js","./lineage-D84EziDP.css","./affected-BJJIjuYx.js","./download-BhNY7T1y.js","./deadlines-COmf6Og5.js","./deadlineform-D1PAbsGN.js","./nodepicker-D_FWWX65.js","./matches-D2aUdNyC.js","./reports-BtpuJ6_5.js","./table-N4mBIfo8.js","./incidents-DT1FTgkm.js","./roles-BaPJuO2J.js","./operations-DSh35oA6.js"])))=>i.map(i=>d[i]);
var o=Object.create,s=Object.defineProperty,l=Object.getOwnPropertyDescriptor,_=Object.getOwnPropertyNames,i=Object.getPrototypeOf,a=Object.prototype.hasOwnProperty,e=(e,t)=>()=>(t||(e((t={exports:{}}).exports,t,t.exports),e=null),t.exports),t=(e,t)=>{let n=Object.setPrototypeOf({},null);for(var r in e)s(n,r,{get:e[r],enumerable:!0});return t&1||s(n,Symbol.toStringTag,{value:`Module`}),t&2?n:Object.preventExtensions(n)},c=(e,t,n,r)=>{if(t&&typeof t==`object`||typeof t==`function`)for(let i of _(t))!a.call(e,i)&&i!==n&&(r=l(t,i),s(e,i,{get:r&&r.get&&!r.configurable?r.get:()=>t[i],enumerable:!r||r.enumerable}));return e},n=(e,t,n)=>(n=e==null?{}:o(i(e)),c(t||!e||!e.__esModule||!a.call(e,`default`)?s(n,`default`,{value:e,enumerable:!0}):n,e));(function(){let e=document.createElement(`link`).relList;if(e&&e.supports&&e.supports(`modulepreload`))return;for(let e of document.querySelectorAll(`link[rel="modulepreload"]`))t(e);new MutationObserver(e=>{for(let n of e)if(n.type===`childList`)for(let e of n.addedNodes)e.tagName===`LINK`&&e.rel===`modulepreload`&&t(e)}).observe(document,{childList:!0,subtree:!0});function t(e){var t;if(e.ep)return;e.ep=!0;let n=(t={},e.integrity&&(t.integrity=e.integrity),e.referrerPolicy&&(t.referrerPolicy=e.referrerPolicy),t.credentials=e.crossOrigin===`use-credentials`?`include`:e.crossOrigin===`anonymous`?`omit`:`same-origin`,t);fetch(e.href,n).catch(()=>{})}})();var u=e((e=>{var t=Symbol.for(`react.transitional.element`),n=Symbol.for(`react.portal`),r=Symbol.for(`react.fragment`),i=Symbol.for(`react.strict_mode`),a=Symbol.for(`react.profiler`),o=Symbol.for(`react.consumer`),s=Symbol.for(`react.context`),c=Symbol.for(`react.forward_ref`),l=Symbol.for(`react.suspense`),u=Symbol.for(`react.memo`),d=Symbol.for(`react.lazy`),f=Symbol.for(`react.activity`),p=Symbol.for(`react.view_transition`),m=Symbol.iterator,h={isMounted:function(){return!1},enqueueForceUpdate:function(){},enqueueReplaceState:function(){},enqueueSetState:function(){}},g=Object.assign,_={};function v(e,t,n){this.props=e,this.context=t,this.refs=_,this.updater=n||h}function y(){}v.prototype.isReactComponent={},v.prototype.setState=function(e,t){if(typeof e!=`object`&&typeof e!=`function`&&e!=null)throw Error(`takes an object of state variables to update or a function which returns an object of state variables.`);this.updater.enqueueSetState(this,e,t,`setState`)},v.prototype.forceUpdate=function(e){this.updater.enqueueForceUpdate(this,e,`forceUpdate`)},y.prototype=v.prototype;function b(e,t,n){this.props=e,this.context=t,this.refs=_,this.updater=n||h}var x=b.prototype=new y;x.constructor=b,g(x,v.prototype),x.isPureReactComponent=!0;var S=Array.isArray;function C(){}var w={H:null,A:null,T:null,S:null},T=Object.prototype.hasOwnProperty;function E(e,n,r){var i=r.ref;return{$$typeof:t,type:e,key:n,ref:i===void 0?null:i,props:r}}function D(e){return typeof e==`object`&&!!e&&e.$$typeof===t}var ee=/\/+/g;function O(e,t){return typeof e==`object`&&e&&e.key!=null?function(e){var t={"=":`=0`,":":`=2`};return`$`+e.replace(/[=:]/g,function(e){return t[e]})}(``+e.key):t.toString(36)}function te(e,r,i,a,o){var s=typeof e;(s===`undefined`||s===`boolean`)&&(e=null);var c=!1;if(e===null)c=!0;else switch(s){case`bigint`:case`string`:case`number`:c=!0;break;case`object`:switch(e.$$typeof){case t:case n:c=!0;break;case d:return c=e._init,te(c(e._payload),r,i,a,o)}}if(c)return o=o(e),c=a===``?`.`+O(e,0):a,S(o)?(i=``,c!=null&&(i=c.replace(ee,`$&/`)+`/`),te(o,r,i,``,function(e){return e})):o!=null&&(D(o)&&(o=function(e,t){return E(e.type,t,e.props)}(o,i+(o.key==null||e&&e.key===o.key?``:(``+o.key).replace(ee,`$&/`)+`/`)+c)),r.push(o)),1;c=0;var l=a===``?`.`:a+`:`;if(S(e))for(var u=0;u<e.length;u++)a=e[u],s=l+O(a,u),c+=te(a,r,i,s,o);else if(typeof(u=function(e){return typeof e!=`object`||!e?null:typeof(e=m&&e[m]||e[`@@iterator`])==`function`?e:null}(e))==`function`)for(e=u.call(e),u=0;!(a=e.next()).done;)a=a.value,s=l+O(a,u++),c+=te(a,r,i,s,o);else if(s===`object`){if(typeof e.then==`function`)return te(function(e){switch(e.status){case`fulfilled`:return e.value;case`rejected`:throw e.reason;default:switch(typeof e.status==`string`?e.then(C,C):(e.status=`pending`,e.then(function(t){e.status===`pending`&&(e.status=`fulfilled`,e.value=t)},function(t){e.status===`pending`&&(e.status=`rejected`,e.reason=t)})),e.status){case`fulfilled`:return e.value;case`rejected`:throw e.reason}}throw e}(e),r,i,a,o);throw r=String(e),Error(`Objects are not valid as a React child (found: `+(r===`[object Object]`?`object with keys {`+Object.keys(e).join(`, `)+`}`:r)+`). If you meant to render a collection of children, use an array instead.`)}return c}function ne(e,t,n){if(e==null)return e;var r=[],i=0;return te(e,r,``,``,function(e){return t.call(n,e,i++)}),r}function k(e){if(e._status===-1){var t=(0,e._result)();t.then(function(n){(e._status===0||e._status===-1)&&(e._status=1,e._result=n,t.status===void 0&&(t.status=`fulfilled`,t.value=n))},function(n){(e._status===0||e._status===-1)&&(e._status=2,e._result=n,t.status===void 0&&(t.status=`rejected`,t.reason=n))}),e._status===-1&&(e._status=0,e._result=t)}if(e._status===1)return e._result.default;throw e._result}var re=typeof reportError==`function`?reportError:function(e){if(typeof window==`object`&&typeof window.ErrorEvent==`function`){var t=new window.ErrorEvent(`error`,{bubbles:!0,cancelable:!0,message:typeof e==`object`&&e&&typeof e.message==`string`?String(e.message):String(e),error:e});if(!window.dispatchEvent(t))return}else if(typeof process==`object`&&typeof process.emit==`function`){process.emit(`uncaughtException`,e);return}console.error(e)};function ie(e){var t=w.T,n={};n.types=t===null?null:t.types,w.T=n;try{var r=e(),i=w.S;i!==null&&i(n,r),typeof r==`object`&&r&&typeof r.then==`function`&&r.then(C,re)}catch(e){re(e)}finally{t!==null&&n.types!==null&&(t.types=n.types),w.T=t}}function ae(e){var t=w.T;if(t!==null){var n=t.types;n===null?t.types=[e]:n.indexOf(e)===-1&&n.push(e)}else ie(ae.bind(null,e))}var oe={map:ne,forEach:function(e,t,n){ne(e,function(){t.apply(this,arguments)},n)},count:function(e){var t=0;return ne(e,function(){t++}),t},toArray:function(e){return ne(e,function(e){return e})||[]},only:function(e){if(!D(e))throw Error(`React.Children.only expected to receive a single React element child.`);return e}};e.Activity=f,e.Children=oe,e.Component=v,e.Fragment=r,e.Profiler=a,e.PureComponent=b,e.StrictMode=i,e.Suspense=l,e.ViewTransition=p,e.__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE=w,e.__COMPILER_RUNTIME={__proto__:null,c:function(e){return w.H.useMemoCache(e)}},e.addTransitionType=ae,e.cache=function(e){return function(){return e.apply(null,arguments)}},e.cacheSignal=function(){return null},e.cloneElement=function(e,t,n){if(e==null)throw Error(`The argument must be a React element, but you passed `+e+`.`);var r=g({},e.props),i=e.key;if(t!=null)for(a in t.key!==void 0&&(i=``+t.key),t)!T.call(t,a)||a===`key`||a===`__self`||a===`__source`||a===`ref`&&t.ref===void 0||(r[a]=t[a]);var a=arguments.length-2;if(a===1)r.children=n;else if(1<a){for(var o=Array(a),s=0;s<a;s++)o[s]=arguments[s+2];r.children=o}return E(e.type,i,r)},e.createContext=function(e){return e={$$typeof:s,_currentValue:e,_currentValue2:e,_threadCount:0,Provider:null,Consumer:null},e.Provider=e,e.Consumer={$$typeof:o,_context:e},e},e.createElement=function(e,t,n){var r,i={},a=null;if(t!=null)for(r in t.key!==void 0&&(a=``+t.key),t)T.call(t,r)&&r!==`key`&&r!==`__self`&&r!==`__source`&&(i[r]=t[r]);var o=arguments.length-2;if(o===1)i.children=n;else if(1<o){for(var s=Array(o),c=0;c<o;c++)s[c]=arguments[c+2];i.children=s}if(e&&e.defaultProps)for(r in o=e.defaultProps)i[r]===void 0&&(i[r]=o[r]);return E(e,a,i)},e.createRef=function(){return{current:null}},e.forwardRef=function(e){return{$$typeof:c,render:e}},e.isValidElement=D,e.lazy=function(e){return{$$typeof:d,_payload:{_status:-1,_result:e},_init:k}},e.memo=function(e,t){return{$$typeof:u,type:e,compare:t===void 0?null:t}},e.startTransition=ie,e.unstable_useCacheRefresh=function(){return w.H.useCacheRefresh()},e.use=function(e){return w.H.use(e)},e.useActionState=function(e,t,n){return w.H.useActionState(e,t,n)},e.useCallback=function(e,t){return w.H.useCallback(e,t)},e.useContext=function(e){return w.H.useContext(e)},e.useDebugValue=function(){},e.useDeferredValue=function(e,t){return w.H.useDeferredValue(e,t)},e.useEffect=function(e,t){return w.H.useEffect(e,t)},e.useEffectEvent=function(e){return w.H.useEffectEvent(e)},e.useId=function(){return w.H.useId()},e.useImperativeHandle=function(e,t,n){return w.H.useImperativeHandle(e,t,n)},e.useInsertionEffect=function(e,t){return w.H.useInsertionEffect(e,t)},e.useLayoutEffect=function(e,t){return w.H.useLayoutEffect(e,t)},e.useMemo=function(e,t){return w.H.useMemo(e,t)},e.useOptimistic=function(e,t){return w.H.useOptimistic(e,t)},e.useReducer=function(e,t,n){return w.H.useReducer(e,t,n)},e.useRef=function(e){return w.H.useRef(e)},e.useState=function(e){return w.H.useState(e)},e.useSyncExternalStore=function(e,t,n){return w.H.useSyncExternalStore(e,t,n)},e.useTransition=function(){return w.H.useTransition()},e.version=`19.3.1`})),d=e(((e,t)=>{t.exports=u()})),f=n(d(),1),p=n(d()),m=f.createContext(!1),h=()=>f.useContext(m);m.Provider;var g=e((e=>{var t=Symbol.for(`react.transitional.element`);function n(e,n,r){var i=null;if(r!==void 0&&(i=``+r),n.key!==void 0&&(i=``+n.key),`key`in n)for(var a in r={},n)a!==`key`&&(r[a]=n[a]);else r=n;return n=r.ref,{$$typeof:t,type:e,key:i,ref:n===void 0?null:n,props:r}}e.Fragment=Symbol.for(`react.fragment`),e.jsx=n,e.jsxs=n})),r=e(((e,t)=>{t.exports=g()})),v=r(),y=f.createContext(void 0),b=e=>{let t=f.useContext(y);if(e)return e;if(!t)throw Error(`No QueryClient set, use QueryClientProvider to set one`);return t},x=({client:e,children:t})=>(f.useEffect(()=>(e.mount(),()=>{e.unmount()}),[e]),v.jsx(y.Provider,{value:e,children:t})),S=f.createContext(function(){let e=!1;return{clearReset:()=>{e=!1},reset:()=>{e=!0},isReset:()=>e}}()),C=()=>f.useContext(S),w=class{constructor(){this.listeners=new Set,this.subscribe=this.subscribe.bind(this)}subscribe(e){return this.listeners.add(e),this.onSubscribe(),()=>{this.listeners.delete(e),this.onUnsubscribe()}}hasListeners(){return this.listeners.size>0}onSubscribe(){}onUnsubscribe(){}},T=new class extends w{#e;#t;#n;constructor(){super(),this.#n=e=>{if(typeof window<`u`&&window.addEventListener){let t=()=>e();return window.addEventListener(`visibilitychange`,t,!1),()=>{window.removeEventListener(`visibilitychange`,t)}}}}onSubscribe(){this.#t||this.setEventListener(this.#n)}onUnsubscribe(){this.hasListeners()||(this.#t?.(),this.#t=void 0)}setEventListener(e){this.#n=e,this.#t?.(),this.#t=e(e=>{typeof e==`boolean`?this.setFocused(e):this.onFocus()})}setFocused(e){this.#e!==e&&(this.#e=e,this.onFocus())}onFocus(){let e=this.isFocused();this.listeners.forEach(t=>{t(e)})}isFocused(){return typeof this.#e==`boolean`?this.#e:globalThis.document?.visibilityState!==`hidden`}},E={setTimeout:(e,t)=>setTimeout(e,t),clearTimeout:e=>clearTimeout(e),setInterval:(e,t)=>setInterval(e,t),clearInterval:e=>clearInterval(e)},D=new class{#e=E;setTimeoutProvider(e){this.#e=e}setTimeout(e,t){return this.#e.setTimeout(e,t)}clearTimeout(e){this.#e.clearTimeout(e)}setInterval(e,t){return this.#e.setInterval(e,t)}clearInterval(e){this.#e.clearInterval(e)}},ee=typeof window>`u`||`Deno`in globalThis;function O(){}function te(e){return typeof e==`number`&&e>=0&&e!==1/0}function ne(e,t){return Math.max(e+(t||0)-Date.now(),0)}function k(e,t){return typeof e==`function`?e(t):e}function re(e,t){let{type:n=`all`,exact:r,fetchStatus:i,predicate:a,queryKey:o,stale:s}=e;if(o){if(r){if(t.queryHash!==ae(o,t.options))return!1}else if(!se(t.queryKey,o))return!1}if(n!==`all`){let e=t.isActive();if(n===`active`&&!e||n===`inactive`&&e)return!1}return!(typeof s==`boolean`&&t.isStale()!==s||i&&i!==t.state.fetchStatus||a&&!a(t))}function ie(e,t){let{exact:n,status:r,predicate:i,mutationKey:a}=e;if(a){if(!t.options.mutationKey)return!1;if(n){if(oe(t.options.mutationKey)!==oe(a))return!1}else if(!se(t.options.mutationKey,a))return!1}return!(r&&t.state.status!==r||i&&!i(t))}function ae(e,t){return(t?.queryKeyHashFn||oe)(e)}function oe(e){return JSON.stringify(e,(e,t)=>fe(t)?Object.keys(t).sort().reduce((e,n)=>(e[n]=t[n],e),{}):t)}function se(e,t){if(e===t)return!0;if(typeof e!=typeof t)return!1;if(e&&t&&typeof e==`object`&&typeof t==`object`){if(Array.isArray(e)!==Array.isArray(t))return!1;if(Array.isArray(e)&&Array.isArray(t)){if(t.length>e.length)return!1;for(let n=0;n<t.length;n++)if(!se(e[n],t[n]))return!1;return!0}let n=Object.keys(t);for(let r of n)if(!se(e[r],t[r]))return!1;return!0}return!1}var ce=Object.prototype.hasOwnProperty;function le(e,t,n=0){if(e===t)return e;if(n>500)return t;let r=de(e)&&de(t);if(!r&&!(fe(e)&&fe(t)))return t;let i=(r?e:Object.keys(e)).length,a=r?t:Object.keys(t),o=a.length,s=r?Array(o):{},c=0;for(let l=0;l<o;l++){let o=r?l:a[l],u=e[o],d=t[o];if(u===d){s[o]=u,(r?l<i:ce.call(e,o))&&c++;continue}if(u===null||d===null||typeof u!=`object`||typeof d!=`object`){s[o]=d;continue}let f=le(u,d,n+1);s[o]=f,f===u&&c++}return i===o&&c===i?e:s}function ue(e,t){if(!t||Object.keys(e).length!==Object.keys(t).length)return!1;for(let n of Object.keys(e))if(!ce.call(t,n)||e[n]!==t[n])return!1;return!0}function de(e){return Array.isArray(e)&&e.length===Object.keys(e).length}function fe(e){if(!pe(e))return!1;let t=Object.getPrototypeOf(e),n=t?.constructor;if(n===void 0)return!0;if(typeof n!=`function`)return!1;let r=n.prototype;return!(!pe(r)||!r.hasOwnProperty(`isPrototypeOf`)||t!==Object.prototype)}function pe(e){return Object.prototype.toString.call(e)===`[object Object]`}function me(e,t,n){return typeof n.structuralSharing==`function`?n.structuralSharing(e,t):n.structuralSharing===!1?t:le(e,t)}function he(e){return e}function ge(e,t,n,r){let i=r?[t,...e]:[...e,t];return n&&i.length>n?r?i.slice(0,n):i.slice(-n):i}var A=Symbol();function j(e,t){return!e.queryFn&&t?.initialPromise?()=>t.initialPromise:!e.queryFn||e.queryFn===A?()=>Promise.reject(Error(`Missing queryFn: '${e.queryHash}'`)):e.queryFn}function _e(e,t){return typeof e==`function`?e(...t):!!e}var ve=Symbol(),ye=()=>ee;function be(e,{pages:t,pageParams:n}){let r=t.length-1;return t.length>0?e.getNextPageParam(t[r],t,n[r],n):void 0}function xe(e,{pages:t,pageParams:n}){return t.length>0?e.getPreviousPageParam?.(t[0],t,n[0],n):void 0}var Se=function(e){setTimeout(e,0)},M=function(){let e=[],t=0,n=e=>{e()},r=e=>{e()},i=Se,a=r=>{t?e.push(r):i(()=>{n(r)})},o=()=>{let t=e;e=[],t.length&&i(()=>{r(()=>{t.forEach(e=>{n(e)})})})};return{batch:e=>{let n;t++;try{n=e()}finally{--t||o()}return n},batchCalls:e=>(...t)=>{a(()=>{e(...t)})},schedule:a,setNotifyFunction:e=>{n=e},setBatchNotifyFunction:e=>{r=e},setScheduler:e=>{i=e}}}(),Ce=class{#e;destroy(){this.clearGcTimeout()}scheduleGc(){this.clearGcTimeout(),te(this.gcTime)&&(this.#e=D.setTimeout(()=>{this.optionalRemove()},this.gcTime))}updateGcTime(e){this.gcTime=Math.max(this.gcTime||0,e??(ye()?1/0:3e5))}clearGcTimeout(){this.#e!==void 0&&(D.clearTimeout(this.#e),this.#e=void 0)}},we=new class extends w{#e=!0;#t;#n;constructor(){super(),this.#n=e=>{if(typeof window<`u`&&window.addEventListener){let t=()=>e(!0),n=()=>e(!1);return window.addEventListener(`online`,t,!1),window.addEventListener(`offline`,n,!1),()=>{window.removeEventListener(`online`,t),window.removeEventListener(`offline`,n)}}}}onSubscribe(){this.#t||this.setEventListener(this.#n)}onUnsubscribe(){this.hasListeners()||(this.#t?.(),this.#t=void 0)}setEventListener(e){this.#n=e,this.#t?.(),this.#t=e(this.setOnline.bind(this))}setOnline(e){this.#e!==e&&(this.#e=e,this.listeners.forEach(t=>{t(e)}))}isOnline(){return this.#e}};function Te(e){return Math.min(1e3*2**e,3e4)}function Ee(e){return(e??`online`)!==`online`||we.isOnline()}var et=class extends Error{constructor(e){super(`CancelledError`),this.revert=e?.revert,this.silent=e?.silent}};function tt(e){let t=!1,n=0,r,i=`pending`,a,o,s=new Promise((e,t)=>{a=e,o=t});s.catch(O);let c=()=>i!==`pending`,l=t=>{if(!c()){let n=new et(t);h(n),e.onCancel?.(n)}},u=()=>{t=!0},d=()=>{t=!1},f=()=>T.isFocused()&&(e.networkMode===`always`||we.isOnline())&&e.canRun(),p=()=>Ee(e.networkMode)&&e.canRun(),m=e=>{c()||(r?.(),i=`resolved`,a(e))},h=e=>{c()||(r?.(),i=`rejected`,o(e))},g=t=>new Promise(n=>{r=e=>{(c()||t())&&n(e)},e.onPause?.()}).then(()=>{r=void 0,c()||e.onContinue?.()}),_=()=>{if(c())return;let r,i=n===0?e.initialPromise:void 0;try{r=i??e.fn()}catch(e){r=Promise.reject(e)}Promise.resolve(r).then(m).catch(r=>{if(c())return;let i=e.retry??(ye()?0:3),a=e.retryDelay??Te,o=typeof a==`function`?a(n,r):a,s=i===!0||typeof i==`number`&&n<i||typeof i==`function`&&i(n,r);t||!s?h(r):(n++,e.onFail?.(n,r),function(e){return new Promise(t=>{D.setTimeout(t,e)})}(o).then(()=>c()||f()?void 0:g(f)).then(()=>{t?h(r):_()}))})};return{promise:s,status:()=>i,cancel:l,continue:()=>(r?.(),s),cancelRetry:u,continueRetry:d,canStart:p,start:()=>(p()?_():g(p).then(_),s)}}var nt=class extends Ce{#e;#t;#n;#r;#i;#a;#o;#s;#c;constructor(e){super(),this.#c=!1,this.#s=e.defaultOptions,this.setOptions(e.options),this.observers=[],this.#i=e.client,this.#r=this.#i.getQueryCache(),this.queryKey=e.queryKey,this.queryHash=e.queryHash,this.#t=at(this.options),this.state=e.state??this.#t,this.scheduleGc()}get meta(){return this.options.meta}get queryType(){return this.#e}get promise(){return this.#a?.promise}setOptions(e){if(this.options={...this.#s,...e},e?._type&&(this.#e=e._type),this.updateGcTime(this.options.gcTime),this.state&&this.state.data===void 0){let e=at(this.options);e.data!==void 0&&(this.setState(it(e.data,e.dataUpdatedAt)),this.#t=e)}}optionalRemove(){!this.observers.length&&this.state.fetchStatus===`idle`&&this.#r.remove(this)}setData(e,t){let n=me(this.state.data,e,this.options);return this.#u({data:n,type:`success`,dataUpdatedAt:t?.updatedAt,manual:t?.manual}),n}setState(e){this.#u({type:`setState`,state:e})}cancel(e){let t=this.#a?.promise;return this.#a?.cancel(e),t?t.then(O).catch(O):Promise.resolve()}destroy(){this.cancel({silent:!0}),super.destroy()}get resetState(){return this.#t}reset(){this.cancel({silent:!0}),this.setState(this.resetState)}isActive(){return this.observers.some(e=>k(e.options.enabled,this)!==!1)}isDisabled(){return this.getObserversCount()>0?!this.isActive():this.options.queryFn===A||!this.isFetched()}isFetched(){return this.state.dataUpdateCount+this.state.errorUpdateCount>0}isStatic(){return this.state.data!==void 0&&this.getObserversCount()>0&&this.observers.some(e=>k(e.options.staleTime,this)===`static`)}isStale(){return this.getObserversCount()>0?this.observers.some(e=>e.getCurrentResult().isStale):this.state.data===void 0||this.state.isInvalidated}isStaleByTime(e=0){return this.state.data===void 0?!0:e===`static`?!1:this.state.isInvalidated?!0:!ne(this.state.dataUpdatedAt,e)}onFocus(){this.observers.find(e=>e.shouldFetchOnWindowFocus())?.refetch({cancelRefetch:!1}),this.#a?.continue()}onOnline(){this.observers.find(e=>e.shouldFetchOnReconnect())?.refetch({cancelRefetch:!1}),this.#a?.continue()}addObserver(e){this.observers.includes(e)||(this.observers.push(e),this.clearGcTimeout(),this.#r.notify({type:`observerAdded`,query:this,observer:e}))}removeObserver(e){let t=this.observers.indexOf(e);t!==-1&&(this.observers.splice(t,1),this.observers.length||(this.#a&&(this.#c||this.state.fetchStatus===`paused`&&this.state.status===`pending`?this.#a.cancel({revert:!0}):this.#a.cancelRetry()),this.#l()),this.#r.notify({type:`observerRemoved`,query:this,observer:e}))}getObserversCount(){return this.observers.length}invalidate(){this.state.isInvalidated||this.#u({type:`invalidate`})}async fetch(e,t){if(this.state.fetchStatus!==`idle`&&this.#a?.status()!==`rejected`){if(this.state.data!==void 0&&t?.cancelRefetch)this.cancel({silent:!0});else if(this.#a&&this.#o)return this.#a.continueRetry(),this.#o}if(e&&this.setOptions(e),!this.options.queryFn){let e=this.observers.find(e=>e.options.queryFn);e&&this.setOptions(e.options)}let n=new AbortController,r=e=>{Object.defineProperties(e,{[ve]:{value:n.signal,enumerable:!0},signal:{enumerable:!0,get:()=>(this.#c=!0,n.signal)}})},i=()=>{let e=j(this.options,t),n=(()=>{let e={client:this.#i,queryKey:this.queryKey,meta:this.meta};return r(e),e})();return this.#c=!1,this.options.persister?this.options.persister(e,n,this):e(n)},a=(()=>{let e={fetchOptions:t,options:this.options,queryKey:this.queryKey,client:this.#i,state:this.state,fetchFn:i};return r(e),e})();(this.#e===`infinite`?function(e){return{onFetch:(t,n)=>{let r=t.options,i=t.fetchOptions?.meta?.fetchMore?.direction,a=t.state.data?.pages||[],o=t.state.data?.pageParams||[],s={pages:[],pageParams:[]},c=0,l=async()=>{let n=!1,l=t,u=e=>{(function(e,t,n,r){let i=!1,a;return Object.defineProperties(e,{[ve]:{value:r},signal:{enumerable:!0,get:()=>(a??=t(),i||(i=!0,a.aborted?n():a.addEventListener(`abort`,n,{once:!0})),a)}}),e})(e,()=>t.signal,()=>n=!0,l[ve])},d=j(t.options,t.fetchOptions),f=async(e,r,i)=>{if(n)return Promise.reject(t.signal.reason);if(r==null&&e.pages.length)return Promise.resolve(e);let a=(()=>{let e={client:t.client,queryKey:t.queryKey,pageParam:r,direction:i?`backward`:`forward`,meta:t.options.meta};return u(e),e})(),o=await d(a),{maxPages:s}=t.options;return{pages:ge(e.pages,o,s,i),pageParams:ge(e.pageParams,r,s,i)}};if(i&&a.length){let e=i===`backward`,t=e?xe:be,n={pages:a,pageParams:o};s=await f(n,t(r,n),e)}else{let t=e??a.length;do{let e=c===0?o[0]===void 0?r.initialPageParam:o[0]:be(r,s);if(c>0&&e==null)break;s=await f(s,e),c++}while(c<t)}return s};t.fetchFn=t.options.persister?()=>t.options.persister?.(l,{client:t.client,queryKey:t.queryKey,meta:t.options.meta,signal:t.signal},n):l}}}(this.options.pages):this.options.behavior)?.onFetch(a,this),this.#n=this.state,(this.state.fetchStatus===`idle`||this.state.fetchMeta!==a.fetchOptions?.meta)&&this.#u({type:`fetch`,meta:a.fetchOptions?.meta}),this.fetchSnapshot={};let o=this.#a=tt({initialPromise:t?.initialPromise,fn:a.fetchFn,onCancel:e=>{e instanceof et&&e.revert&&this.setState({...this.#n,fetchStatus:`idle`}),n.abort()},onFail:(e,t)=>{this.#u({type:`failed`,failureCount:e,error:t})},onPause:()=>{this.#u({type:`pause`})},onContinue:()=>{this.#u({type:`continue`})},retry:a.options.retry,retryDelay:a.options.retryDelay,networkMode:a.options.networkMode,canRun:()=>!0}),s=(async()=>{try{let e=await o.promise;if(e===void 0)throw Error(`${this.queryHash} data is undefined`);return this.setData(e),this.#r.config.onSuccess?.(e,this),this.#r.config.onSettled?.(e,this.state.error,this),e}catch(e){if(e instanceof et){if(e.silent){if(this.#a!==o&&this.#o)return this.#o;throw e}if(e.revert){if(this.state.data===void 0)throw e;return this.state.data}}throw this.#u({type:`error`,error:e}),this.#r.config.onError?.(e,this),this.#r.config.onSettled?.(this.state.data,e,this),e}finally{this.#a===o&&(this.#a=void 0,this.#o=void 0,this.fetchSnapshot=void 0),this.#l()}})();return this.#o=s,o.start(),s}#l(){this.#r.get(this.queryHash)===this&&this.scheduleGc()}#u(e){let t=t=>{switch(e.type){case`failed`:return{...t,fetchFailureCount:e.failureCount,fetchFailureReason:e.error};case`pause`:return{...t,fetchStatus:`paused`};case`continue`:return{...t,fetchStatus:`fetching`};case`fetch`:return{...t,...rt(t.data,this.options),fetchMeta:e.meta??null};case`success`:{let n={...t,...it(e.data,e.dataUpdatedAt),dataUpdateCount:t.dataUpdateCount+1,...!e.manual&&{fetchStatus:`idle`,fetchFailureCount:0,fetchFailureReason:null}};return this.#n=e.manual?n:void 0,!e.manual&&this.fetchSnapshot&&(this.fetchSnapshot.state=n),n}case`error`:{let n=e.error;return{...t,error:n,errorUpdateCount:t.errorUpdateCount+1,errorUpdatedAt:Date.now(),fetchFailureCount:t.fetchFailureCount+1,fetchFailureReason:n,fetchStatus:`idle`,status:`error`,isInvalidated:!0}}case`invalidate`:return{...t,isInvalidated:!0};case`setState`:return{...t,...e.state}}};this.state=t(this.state),M.batch(()=>{this.observers.slice().forEach(e=>{e.onQueryUpdate()}),this.#r.notify({query:this,type:`updated`,action:e})})}};function rt(e,t){return{fetchFailureCount:0,fetchFailureReason:null,fetchStatus:Ee(t.networkMode)?`fetching`:`paused`,...e===void 0&&{error:null,status:`pending`}}}function it(e,t){return{data:e,dataUpdatedAt:t??Date.now(),error:null,isInvalidated:!1,status:`success`}}function at(e){let t=typeof e.initialData==`function`?e.initialData():e.initialData,n=t!==void 0,r=n?typeof e.initialDataUpdatedAt==`function`?e.initialDataUpdatedAt():e.initialDataUpdatedAt:0;return{data:t,dataUpdateCount:0,dataUpdatedAt:n?r??Date.now():0,error:null,errorUpdateCount:0,errorUpdatedAt:0,fetchFailureCount:0,fetchFailureReason:null,fetchMeta:null,isInvalidated:!1,status:n?`success`:`pending`,fetchStatus:`idle`}}var ot=class extends w{#e;#t=void 0;#n=void 0;#r=void 0;#i;#a;#o;#s;#c;#l;#u;#d;#f;#p=new Set;constructor(e,t){super(),this.options=t,this.#e=e,this.#a=null,this.bindMethods(),this.setOptions(t)}bindMethods(){this.refetch=this.refetch.bind(this)}onSubscribe(){this.listeners.size===1&&(this.#t.addObserver(this),st(this.#t,this.options)?this.#m():this.updateResult(),this.#y())}onUnsubscribe(){this.hasListeners()||this.destroy()}shouldFetchOnReconnect(){return ct(this.#t,this.options,this.options.refetchOnReconnect)}shouldFetchOnWindowFocus(){return ct(this.#t,this.options,this.options.refetchOnWindowFocus)}destroy(){this.listeners=new Set,this.#b(),this.#x(),this.#t.removeObserver(this)}setOptions(e){let t=this.options,n=this.#t;if(this.options=this.#e.defaultQueryOptions(e),this.options.enabled!==void 0&&typeof this.options.enabled!=`boolean`&&typeof this.options.enabled!=`function`&&typeof k(this.options.enabled,this.#t)!=`boolean`)throw Error(`Expected enabled to be a boolean or a callback that returns a boolean`);this.#S(),this.#t.setOptions(this.options),t._defaulted&&!ue(this.options,t)&&this.#e.getQueryCache().notify({type:`observerOptionsUpdated`,query:this.#t,observer:this});let r=this.hasListeners();r&&lt(this.#t,n,this.options,t)&&this.#m(),this.updateResult(),r&&(this.#t!==n||k(this.options.enabled,this.#t)!==k(t.enabled,this.#t)||k(this.options.staleTime,this.#t)!==k(t.staleTime,this.#t))&&this.#g();let i=this.#_();r&&(this.#t!==n||k(this.options.enabled,this.#t)!==k(t.enabled,this.#t)||i!==this.#f)&&this.#v(i)}getOptimisticResult(e){let t=this.#e.getQueryCache().build(this.#e,e),n=this.createResult(t,e);return ue(this.getCurrentResult(),n)||(this.#r=n,this.#i=e),n}getCurrentResult(){return this.#r}trackResult(e,t){return new Proxy(e,{get:(e,n)=>(this.trackProp(n),t?.(n),Reflect.get(e,n))})}trackProp(e){this.#p.add(e)}getCurrentQuery(){return this.#t}refetch({...e}={}){return this.fetch({...e})}fetchOptimistic(e){let t=this.#e.defaultQueryOptions(e),n=this.#e.getQueryCache().build(this.#e,t),r=()=>{},i,a=new Promise(e=>{i=e,r=this.#e.getQueryCache().subscribe(i=>{i.type===`updated`&&i.query.queryHash===n.queryHash&&n.state.data!==void 0&&(r(),e(this.createResult(n,t)))})});return Promise.race([n.fetch(t).then(()=>{let e=this.createResult(n,t);return i?.(e),e}).finally(()=>{r()}),a])}fetch(e){return this.#m({...e,cancelRefetch:e.cancelRefetch??!0}).then(()=>(this.updateResult(),this.#r))}#m(e){this.#S();let t=this.#t.fetch(this.options,e);return e?.throwOnError||(t=t.catch(O)),t}#h(e){return!ye()&&k(this.options.enabled,this.#t)!==!1&&te(e)}#g(){this.#b();let e=k(this.options.staleTime,this.#t);if(this.#r.isStale||!this.#h(e))return;let t=ne(this.#r.dataUpdatedAt,e)+1;this.#u=D.setTimeout(()=>{this.#r.isStale||this.updateResult()},t)}#_(){return k(this.options.refetchInterval,this.#t)??!1}#v(e){this.#x(),this.#f=e,this.#f!==0&&this.#h(this.#f)&&(this.#d=D.setInterval(()=>{(this.options.refetchIntervalInBackground||T.isFocused())&&this.#m()},this.#f))}#y(){this.#g(),this.#v(this.#_())}#b(){this.#u!==void 0&&(D.clearTimeout(this.#u),this.#u=void 0)}#x(){this.#d!==void 0&&(D.clearInterval(this.#d),this.#d=void 0)}createResult(e,t){let n=this.#t,r=this.options,i=this.#r,a=this.#i,o=e===n?this.#n:e.state,{state:s}=e,c={...s},l=!1,u;if(t._optimisticResults){let i=this.hasListeners(),a=!i&&st(e,t),o=i&&lt(e,n,t,r);(a||o)&&(c={...c,...rt(s.data,e.options)}),t._optimisticResults===`isRestoring`&&(c.fetchStatus=`idle`)}let{error:d,errorUpdatedAt:f,status:p}=c;u=c.data;let m=!1;if(t.placeholderData!==void 0&&u===void 0&&p===`pending`){let e,n=i?.isPlaceholderData&&t.placeholderData===a?.placeholderData;n?(e=i.data,m=!0):e=typeof t.placeholderData==`function`?t.placeholderData(this.#l?.state.data,this.#l):t.placeholderData,(n||e!==void 0)&&(p=`success`,u=me(t.select&&!m?this.#s:i?.data,e,t),l=!0)}if(t.select&&u!==void 0&&!m){if(u===this.#s&&t.select===this.#o)u=this.#c;else try{this.#o=t.select,this.#s=u,u=t.select(u),u=me(i?.data,u,t),this.#c=u,this.#a=null}catch(e){this.#a=e}}else t.select&&u!==void 0||(this.#s=void 0,this.#a=null);this.#a&&(d=this.#a,u=this.#c,f=i?.error===d?i.errorUpdatedAt:Date.now(),p=`error`,l=!1);let h=c.fetchStatus===`fetching`,g=p===`pending`,_=p===`error`,v=g&&h,y=u!==void 0;return{status:p,fetchStatus:c.fetchStatus,isPending:g,isSuccess:p===`success`,isError:_,isInitialLoading:v,isLoading:v,data:u,dataUpdatedAt:c.dataUpdatedAt,error:d,errorUpdatedAt:f,failureCount:c.fetchFailureCount,failureReason:c.fetchFailureReason,errorUpdateCount:c.errorUpdateCount,isFetched:e.isFetched(),isFetchedAfterMount:c.dataUpdateCount>o.dataUpdateCount||c.errorUpdateCount>o.errorUpdateCount,isFetching:h,isRefetching:h&&!g,isLoadingError:_&&!y,isPaused:c.fetchStatus===`paused`,isPlaceholderData:l,isRefetchError:_&&y,isStale:ut(e,t),refetch:this.refetch,isEnabled:k(t.enabled,e)!==!1}}updateResult(){let e=this.#r,t=this.createResult(this.#t,this.options);if(this.#i=this.options,this.#t.state.data!==void 0&&(this.#l=this.#t),ue(t,e))return;this.#r=t;let n=(()=>{if(!e)return!0;let{notifyOnChangeProps:t}=this.options,n=typeof t==`function`?t():t;if(n===`all`||!n&&!this.#p.size||this.options.throwOnError&&this.#r.error!==e.error)return!0;for(let t of n??this.#p)if(this.#r[t]!==e[t])return!0;return!1})();M.batch(()=>{n&&this.listeners.forEach(e=>{e(this.#r)}),this.#e.getQueryCache().notify({query:this.#t,type:`observerResultsUpdated`})})}#S(){let e=this.#e.getQueryCache().build(this.#e,this.options);if(e===this.#t)return;let t=this.#t;this.#t=e,this.#n=e.state,this.hasListeners()&&(t?.removeObserver(this),e.addObserver(this))}onQueryUpdate(){this.updateResult(),this.hasListeners()&&this.#y()}};function st(e,t){return k(t.enabled,e)!==!1&&e.state.data===void 0&&(e.state.status!==`error`||k(t.retryOnMount,e)!==!1)||e.state.data!==void 0&&ct(e,t,t.refetchOnMount)}function ct(e,t,n){if(k(t.enabled,e)!==!1&&k(t.staleTime,e)!==`static`){let r=k(n,e);return r===`always`||r!==!1&&ut(e,t)}return!1}function lt(e,t,n,r){return(e!==t||k(r.enabled,e)===!1)&&(!n.suspense||e.state.status!==`error`)&&ut(e,n)}function ut(e,t){return k(t.enabled,e)!==!1&&e.isStaleByTime(k(t.staleTime,e))}var dt=class extends Ce{#e;#t;#n;#r;constructor(e){super(),this.#e=e.client,this.mutationId=e.mutationId,this.#n=e.mutationCache,this.#t=[],this.state=e.state||ft(),this.setOptions(e.options),this.scheduleGc()}setOptions(e){this.options=e,this.updateGcTime(this.options.gcTime)}get meta(){return this.options.meta}addObserver(e){this.#t.includes(e)||(this.#t.push(e),this.clearGcTimeout(),this.#n.notify({type:`observerAdded`,mutation:this,observer:e}))}removeObserver(e){this.#t.includes(e)&&(this.#t=this.#t.filter(t=>t!==e),this.#n.has(this)&&this.scheduleGc(),this.#n.notify({type:`observerRemoved`,mutation:this,observer:e}))}optionalRemove(){this.#t.length||(this.state.status===`pending`?this.scheduleGc():this.#n.remove(this))}continue(){return this.#r?.continue()??(this.state.status===`pending`?this.execute(this.state.variables):Promise.resolve())}async execute(e){let t=()=>{this.#i({type:`continue`})},n={client:this.#e,meta:this.options.meta,mutationKey:this.options.mutationKey},r=this.#r=tt({fn:()=>this.options.mutationFn?this.options.mutationFn(e,n):Promise.reject(Error(`No mutationFn found`)),onFail:(e,t)=>{this.#i({type:`failed`,failureCount:e,error:t})},onPause:()=>{this.#i({type:`pause`})},onContinue:t,retry:this.options.retry??0,retryDelay:this.options.retryDelay,networkMode:this.options.networkMode,canRun:()=>this.#n.canRun(this)}),i=this.state.status===`pending`,a=!r.canStart();try{if(i)t();else{this.#i({type:`pending`,variables:e,isPaused:a}),this.#n.config.onMutate&&await this.#n.config.onMutate(e,this,n);let t=await this.options.onMutate?.(e,n);t!==this.state.context&&this.#i({type:`pending`,context:t,variables:e,isPaused:a})}this.state.isPaused&&r.canStart()&&t();let o=await r.start();return await this.#n.config.onSuccess?.(o,e,this.state.context,this,n),await this.options.onSuccess?.(o,e,this.state.context,n),await this.#n.config.onSettled?.(o,null,this.state.variables,this.state.context,this,n),await this.options.onSettled?.(o,null,e,this.state.context,n),this.#i({type:`success`,data:o}),o}catch(t){try{await this.#n.config.onError?.(t,e,this.state.context,this,n)}catch(e){Promise.reject(e)}try{await this.options.onError?.(t,e,this.state.context,n)}catch(e){Promise.reject(e)}try{await this.#n.config.onSettled?.(void 0,t,this.state.variables,this.state.context,this,n)}catch(e){Promise.reject(e)}try{await this.options.onSettled?.(void 0,t,e,this.state.context,n)}catch(e){Promise.reject(e)}throw this.#i({type:`error`,error:t}),t}finally{this.#r===r&&(this.#r=void 0),this.#n.runNext(this)}}#i(e){let t=t=>{switch(e.type){case`failed`:return{...t,failureCount:e.failureCount,failureReason:e.error};case`pause`:return{...t,isPaused:!0};case`continue`:return{...t,isPaused:!1};case`pending`:return{...t,context:e.context,data:void 0,failureCount:0,failureReason:null,error:null,isPaused:e.isPaused,status:`pending`,variables:e.variables,submittedAt:Date.now()};case`success`:return{...t,data:e.data,failureCount:0,failureReason:null,error:null,status:`success`,isPaused:!1};case`error`:return{...t,data:void 0,error:e.error,failureCount:t.failureCount+1,failureReason:e.error,isPaused:!1,status:`error`}}};this.state=t(this.state),M.batch(()=>{this.#t.forEach(t=>{t.onMutationUpdate(e),this.state.status!==`pending`&&!t.hasListeners()&&this.removeObserver(t)}),this.#n.notify({mutation:this,type:`updated`,action:e})})}};function ft(){return{context:void 0,data:void 0,error:null,failureCount:0,failureReason:null,isPaused:!1,status:`idle`,variables:void 0,submittedAt:0}}var pt=class extends w{#e;#t;#n;constructor(e={}){super(),this.config=e,this.#e=new Set,this.#t=new Map,this.#n=0}build(e,t,n){let r=new dt({client:e,mutationCache:this,mutationId:++this.#n,options:e.defaultMutationOptions(t),state:n});return this.add(r),r}add(e){this.#e.add(e);let t=mt(e);if(typeof t==`string`){let n=this.#t.get(t);n?n.push(e):this.#t.set(t,[e])}this.notify({type:`added`,mutation:e})}remove(e){if(this.#e.delete(e)){e.destroy();let t=mt(e);if(typeof t==`string`){let n=this.#t.get(t);if(n){if(n.length>1){let t=n.indexOf(e);t!==-1&&n.splice(t,1)}else n[0]===e&&this.#t.delete(t)}}}this.notify({type:`removed`,mutation:e})}has(e){return this.#e.has(e)}canRun(e){let t=mt(e);if(typeof t==`string`){let n=this.#t.get(t)?.find(e=>e.state.status===`pending`);return!n||n===e}return!0}runNext(e){let t=mt(e);return typeof t==`string`?(this.#t.get(t)?.find(t=>t!==e&&t.state.isPaused))?.continue()??Promise.resolve():Promise.resolve()}clear(){M.batch(()=>{let e=this.getAll();this.#e.clear(),this.#t.clear(),e.forEach(e=>e.destroy()),e.forEach(e=>{this.notify({type:`removed`,mutation:e})})})}getAll(){return Array.from(this.#e)}find(e){let t={exact:!0,...e};return this.getAll().find(e=>ie(t,e))}findAll(e={}){return this.getAll().filter(t=>ie(e,t))}notify(e){M.batch(()=>{this.listeners.forEach(t=>{t(e)})})}resumePausedMutations(){let e=this.getAll().filter(e=>e.state.isPaused);return M.batch(()=>Promise.all(e.map(e=>e.continue().catch(O))))}};function mt(e){return e.options.scope?.id}var ht=class extends w{#e;#t=void 0;#n;#r;constructor(e,t){super(),this.#e=e,this.setOptions(t),this.bindMethods(),this.#i()}bindMethods(){this.mutate=this.mutate.bind(this),this.reset=this.reset.bind(this)}setOptions(e){let t=this.options;this.options=this.#e.defaultMutationOptions(e),t&&!ue(this.options,t)&&this.#e.getMutationCache().notify({type:`observerOptionsUpdated`,mutation:this.#n,observer:this}),t?.mutationKey&&this.options.mutationKey&&oe(t.mutationKey)!==oe(this.options.mutationKey)?this.reset():this.#n?.state.status===`pending`&&this.#n.setOptions({...this.options,scope:this.#n.options.scope})}onSubscribe(){this.listeners.size===1&&this.#n&&(this.#n.addObserver(this),this.#i())}onUnsubscribe(){this.hasListeners()||this.#n?.removeObserver(this)}onMutationUpdate(e){this.#i(),this.#a(e)}getCurrentResult(){return this.#t}reset(){this.#n?.removeObserver(this),this.#n=void 0,this.#i(),this.#a()}mutate(e,t){return this.#r=t,this.#n?.removeObserver(this),this.#n=this.#e.getMutationCache().build(this.#e,this.options),this.#n.addObserver(this),this.#n.execute(e)}#i(){let e=this.#n?.state??ft();this.#t={...e,isPending:e.status===`pending`,isSuccess:e.status===`success`,isError:e.status===`error`,isIdle:e.status===`idle`,mutate:this.mutate,reset:this.reset}}#a(e){M.batch(()=>{let t=this.#r;if(t&&this.hasListeners()){let n=this.#t.variables,r=this.#t.context,i={client:this.#e,meta:this.options.meta,mutationKey:this.options.mutationKey};if(e?.type===`success`){try{t.onSuccess?.(e.data,n,r,i)}catch(e){Promise.reject(e)}try{t.onSettled?.(e.data,null,n,r,i)}catch(e){Promise.reject(e)}}else if(e?.type===`error`){try{t.onError?.(e.error,n,r,i)}catch(e){Promise.reject(e)}try{t.onSettled?.(void 0,e.error,n,r,i)}catch(e){Promise.reject(e)}}}this.listeners.forEach(e=>{e(this.#t)})})}};function gt(e,t){let n=new Set(t);return e.filter(e=>!n.has(e))}var _t=class extends w{#e;#t;#n;#r;#i;#a;#o;#s;#c;#l=[];#u=!1;constructor(e,t,n){super(),this.#e=e,this.#n=[],this.#i=[],this.#t=[],this.setQueries(t,n)}onSubscribe(){this.listeners.size===1&&this.#i.forEach(e=>this.#h(e))}onUnsubscribe(){this.listeners.size||this.destroy()}destroy(){this.listeners=new Set,this.#i.forEach(e=>{e.destroy()})}setQueries(e,t){this.#n=e,this.#r=t,M.batch(()=>{let e=this.#i,t=this.#m(this.#n);t.forEach(e=>e.observer.setOptions(e.defaultedQueryOptions));let n=t.map(e=>e.observer),r=n.map(e=>e.getCurrentResult());this.#u=!1;let i=e.length!==n.length,a=n.some((t,n)=>t!==e[n]),o=i||a,s=o?!0:r.some((e,t)=>{let n=this.#t[t];return!n||!ue(e,n)});(o||s)&&(o&&(this.#l=t,this.#i=n),this.#t=r,this.hasListeners()&&(o&&(gt(e,n).forEach(e=>{e.destroy()}),gt(n,e).forEach(e=>this.#h(e))),this.#_()))})}getCurrentResult(){return this.#t}getQueries(){return this.#i.map(e=>e.getCurrentQuery())}getObservers(){return this.#i}getOptimisticResult(e,t){let n=this.#m(e),r=n.map(e=>e.observer.getOptimisticResult(e.defaultedQueryOptions));this.#u=n.length!==this.#i.length||n.some((e,t)=>e.observer!==this.#i[t]),!this.#u&&n.some((e,t)=>e.observer.getCurrentResult()!==this.#t[t])&&(this.#t=n.map(e=>e.observer.getCurrentResult()));let i=n.map(e=>e.defaultedQueryOptions.queryHash);return[r,e=>this.#f(e??r,t,i),()=>this.#d(r,n)]}#d(e,t){let n=new Set;return t.map((r,i)=>{let a=e[i];return r.defaultedQueryOptions.notifyOnChangeProps?a:r.observer.trackResult(a,e=>{n.has(e)||(n.add(e),t.forEach(t=>{t.observer.trackProp(e)}))})})}#f(e,t,n){if(t){let r=this.#c,i=n!==void 0&&r!==void 0&&(r.length!==n.length||n.some((e,t)=>e!==r[t]));return(this.#t!==this.#s||i||t!==this.#o)&&(this.#o=t,this.#s=this.#t,n!==void 0&&(this.#c=n),this.#a=le(this.#a,t(e))),this.#a}return e}#p(){return!this.#r?.combine||this.#i.some((e,t)=>{let n=this.#t[t];return e.options.suspense&&n?.data===void 0||!!n?.isError&&!n.isFetching&&_e(e.options.throwOnError,[n.error,e.getCurrentQuery()])})}#m(e){let t=new Map;this.#i.forEach(e=>{let n=e.options.queryHash;if(!n)return;let r=t.get(n);r?r.push(e):t.set(n,[e])});let n=[];return e.forEach(e=>{let r=this.#e.defaultQueryOptions(e),i=t.get(r.queryHash)?.shift()??new ot(this.#e,r);n.push({defaultedQueryOptions:r,observer:i})}),n}#h(e){e.subscribe(t=>{this.#g(e,t)})}#g(e,t){let n=this.#i.indexOf(e);n!==-1&&(this.#r?.combine&&!this.#u?this.#t=this.#i.map(e=>e.getCurrentResult()):(this.#t=this.#t.slice(),this.#t[n]=t),this.#_())}#_(){if(this.hasListeners()){let e=this.#p(),t=this.#a,n=e?t:this.#f(this.#d(this.#t,this.#l),this.#r?.combine,this.#l.map(e=>e.defaultedQueryOptions.queryHash));(e||t!==n)&&M.batch(()=>{this.listeners.forEach(e=>{e(this.#t)})})}}},vt=class extends w{#e;constructor(e={}){super(),this.config=e,this.#e=new Map}build(e,t,n){let r=t.queryKey,i=t.queryHash??ae(r,t),a=this.get(i);return a||(a=new nt({client:e,queryKey:r,queryHash:i,options:e.defaultQueryOptions(t),state:n,defaultOptions:e.getQueryDefaults(r)}),this.add(a)),a}add(e){this.#e.has(e.queryHash)||(this.#e.set(e.queryHash,e),this.notify({type:`added`,query:e}))}remove(e){this.#e.get(e.queryHash)===e&&(e.destroy(),this.#e.delete(e.queryHash),this.notify({type:`removed`,query:e}))}clear(){M.batch(()=>{this.getAll().forEach(e=>{this.remove(e)})})}get(e){return this.#e.get(e)}getAll(){return[...this.#e.values()]}find(e){let t={exact:!0,...e};return this.getAll().find(e=>re(t,e))}findAll(e={}){let t=this.getAll();return Object.keys(e).length>0?t.filter(t=>re(e,t)):t}notify(e){M.batch(()=>{this.listeners.forEach(t=>{t(e)})})}onFocus(){M.batch(()=>{this.getAll().forEach(e=>{e.onFocus()})})}onOnline(){M.batch(()=>{this.getAll().forEach(e=>{e.onOnline()})})}},yt=class{#e;#t;#n;#r;#i;#a;#o;#s;constructor(e={}){this.#e=e.queryCache||new vt,this.#t=e.mutationCache||new pt,this.#n=e.defaultOptions||{},this.#r=new Map,this.#i=new Map,this.#a=0}mount(){this.#a++,this.#a===1&&(this.#o=T.subscribe(async e=>{e&&(await this.resumePausedMutations(),this.#e.onFocus())}),this.#s=we.subscribe(async e=>{e&&(await this.resumePausedMutations(),this.#e.onOnline())}))}unmount(){this.#a--,this.#a===0&&(this.#o?.(),this.#o=void 0,this.#s?.(),this.#s=void 0)}isFetching(e){return this.#e.findAll({...e,fetchStatus:`fetching`}).length}isMutating(e){return this.#t.findAll({...e,status:`pending`}).length}getQueryData(e){let t=this.defaultQueryOptions({queryKey:e});return this.#e.get(t.queryHash)?.state.data}ensureQueryData(e){let t=this.defaultQueryOptions(e),n=this.#e.build(this,t),r=n.state.data;return r===void 0?this.fetchQuery(e):(e.revalidateIfStale&&n.isStaleByTime(k(t.staleTime,n))&&this.prefetchQuery(t),Promise.resolve(r))}getQueriesData(e){return this.#e.findAll(e).map(({queryKey:e,state:t})=>[e,t.data])}setQueryData(e,t,n){let r=this.defaultQueryOptions({queryKey:e}),i=function(e,t){return typeof e==`function`?e(t):e}(t,this.#e.get(r.queryHash)?.state.data);if(i!==void 0)return this.#e.build(this,r).setData(i,{...n,manual:!0})}setQueriesData(e,t,n){return M.batch(()=>this.#e.findAll(e).map(({queryKey:e})=>[e,this.setQueryData(e,t,n)]))}getQueryState(e){let t=this.defaultQueryOptions({queryKey:e});return this.#e.get(t.queryHash)?.state}removeQueries(e){let t=this.#e;M.batch(()=>{t.findAll(e).forEach(e=>{t.remove(e)})})}resetQueries(e,t){let n=this.#e;return M.batch(()=>{let r=n.findAll(e),i=new Set(r);return r.forEach(e=>{e.reset()}),this.refetchQueries({type:`active`,predicate:e=>i.has(e)},t)})}cancelQueries(e,t={}){let n={revert:!0,...t},r=M.batch(()=>this.#e.findAll(e).map(e=>e.cancel(n)));return Promise.all(r).then(O).catch(O)}invalidateQueries(e,t={}){return M.batch(()=>(this.#e.findAll(e).forEach(e=>{e.invalidate()}),e?.refetchType===`none`?Promise.resolve():this.refetchQueries({...e,type:e?.refetchType??e?.type??`active`},t)))}refetchQueries(e,t={}){let n={...t,cancelRefetch:t.cancelRefetch??!0},r=M.batch(()=>this.#e.findAll(e).filter(e=>!e.isDisabled()&&!e.isStatic()).map(e=>{let t=e.fetch(void 0,n),r=e.state.fetchStatus===`paused`;return(!n.throwOnError||r)&&(t=t.catch(O)),r?Promise.resolve():t}));return Promise.all(r).then(O)}async query(e){let t=this.defaultQueryOptions(e);t.retry===void 0&&(t.retry=!1);let n=this.#e.build(this,t),r=n.isStaleByTime(k(t.staleTime,n))?await n.fetch(t):n.state.data,i=t.select;return i?i(r):r}fetchQuery(e){let t=this.defaultQueryOptions(e);t.retry===void 0&&(t.retry=!1);let n=this.#e.build(this,t);return n.isStaleByTime(k(t.staleTime,n))?n.fetch(t):Promise.resolve(n.state.data)}prefetchQuery(e){return this.fetchQuery(e).then(O).catch(O)}infiniteQuery(e){return e._type=`infinite`,this.query(e)}fetchInfiniteQuery(e){return e._type=`infinite`,this.fetchQuery(e)}prefetchInfiniteQuery(e){return this.fetchInfiniteQuery(e).then(O).catch(O)}ensureInfiniteQueryData(e){return e._type=`infinite`,this.ensureQueryData(e)}resumePausedMutations(){return we.isOnline()?this.#t.resumePausedMutations():Promise.resolve()}getQueryCache(){return this.#e}getMutationCache(){return this.#t}getDefaultOptions(){return this.#n}setDefaultOptions(e){this.#n=e}setQueryDefaults(e,t){this.#r.set(oe(e),{queryKey:e,defaultOptions:t})}getQueryDefaults(e){let t=[...this.#r.values()],n={};return t.forEach(t=>{se(e,t.queryKey)&&Object.assign(n,t.defaultOptions)}),n}setMutationDefaults(e,t){this.#i.set(oe(e),{mutationKey:e,defaultOptions:t})}getMutationDefaults(e){let t=[...this.#i.values()],n={};return t.forEach(t=>{se(e,t.mutationKey)&&Object.assign(n,t.defaultOptions)}),n}defaultQueryOptions(e){if(e._defaulted)return e;let t={...this.#n.queries,...this.getQueryDefaults(e.queryKey),...e,_defaulted:!0};return t.queryHash||=ae(t.queryKey,t),t.refetchOnReconnect===void 0&&(t.refetchOnReconnect=t.networkMode!==`always`),t.throwOnError===void 0&&(t.throwOnError=!!t.suspense),!t.networkMode&&t.persister&&(t.networkMode=`offlineFirst`),t.queryFn===A&&(t.enabled=!1),t}defaultMutationOptions(e){return e?._defaulted?e:{...this.#n.mutations,...e?.mutationKey&&this.getMutationDefaults(e.mutationKey),...e,_defaulted:!0}}clear(){this.#e.clear(),this.#t.clear()}},bt=(e,t,n)=>{let r=n?.state.status===`error`&&typeof e.throwOnError==`function`?_e(e.throwOnError,[n.state.error,n]):e.throwOnError;(e.suspense||r)&&(t.isReset()||(e.retryOnMount=!1))},xt=e=>{f.useEffect(()=>{e.clearReset()},[e])},St=({result:e,errorResetBoundary:t,throwOnError:n,query:r,suspense:i})=>e.isError&&!t.isReset()&&!e.isFetching&&r&&(i&&e.data===void 0||_e(n,[e.error,r])),Ct=e=>{if(e.suspense){let t=e=>e===`static`?e:Math.max(e??1e3,1e3),n=e.staleTime;e.staleTime=typeof n==`function`?(...e)=>t(n(...e)):t(n),typeof e.gcTime==`number`&&(e.gcTime=Math.max(e.gcTime,1e3))}},wt=(e,t)=>e?.suspense&&t.isPending,Tt=(e,t,n)=>t.fetchOptimistic(e).catch(()=>{n.clearReset()});function Et({queries:e,...t},n){let r=b(n),i=h(),a=C(),o=t.subscribed!==!1,s=f.useMemo(()=>e.map(e=>{let t=r.defaultQueryOptions(e);return t._optimisticResults=i?`isRestoring`:o?`optimistic`:void 0,t}),[e,r,i,o]);s.forEach(e=>{Ct(e);let t=r.getQueryCache().get(e.queryHash);bt(e,a,t)}),xt(a);let[c]=f.useState(()=>new _t(r,s,t)),[l,u,d]=c.getOptimisticResult(s,t.combine);f.useEffect(()=>{c.setQueries(s,t)},[s,t,c]);let p=!i&&o;f.useSyncExternalStore(f.useCallback(e=>p?c.subscribe(M.batchCalls(e)):O,[c,p]),()=>c.getCurrentResult(),()=>c.getCurrentResult());let m=l.some((e,t)=>wt(s[t],e))?l.flatMap((e,t)=>{let n=s[t];return n&&wt(n,e)?Tt(n,new ot(r,n),a):[]}):[];if(m.length>0)throw Promise.all(m);let g=l.find((e,t)=>{let n=s[t];return n&&St({result:e,errorResetBoundary:a,throwOnError:n.throwOnError,query:r.getQueryCache().get(n.queryHash),suspense:n.suspense})});if(g)throw g.error;return u(d())}function en(e,t){return function(e,t,n){let r=h(),i=C(),a=b(n),o=a.defaultQueryOptions(e),s=a.getQueryCache().get(o.queryHash),c=e.subscribed!==!1;o._optimisticResults=r?`isRestoring`:c?`optimistic`:void 0,Ct(o),bt(o,i,s),xt(i);let[l]=f.useState(()=>new t(a,o)),u=l.getOptimisticResult(o);f.useEffect(()=>{l.setOptions(o)},[o,l]);let d=!r&&c;if(f.useSyncExternalStore(f.useCallback(e=>{let t=d?l.subscribe(M.batchCalls(e)):O;return l.updateResult(),t},[l,d]),()=>l.getCurrentResult(),()=>l.getCurrentResult()),wt(o,u))throw Tt(o,l,i);if(St({result:u,errorResetBoundary:i,throwOnError:o.throwOnError,query:s??a.getQueryCache().get(o.queryHash),suspense:o.suspense}))throw u.error;return o.notifyOnChangeProps?u:l.trackResult(u)}(e,ot,t)}function tn(e,t){let n=b(t),[r]=f.useState(()=>new ht(n,e));f.useEffect(()=>{r.setOptions(e)},[r,e]);let i=f.useSyncExternalStore(f.useCallback(e=>r.subscribe(M.batchCalls(e)),[r]),()=>r.getCurrentResult(),()=>r.getCurrentResult()),a=f.useCallback((...e)=>{r.mutate(e[0],e[1]).catch(O)},[r]);if(i.error&&_e(r.options.throwOnError,[i.error]))throw i.error;return{...i,mutate:a,mutateAsync:i.mutate}}var nn=e=>/^[a-z0-9]+(?:-[a-z0-9]+)*$/.test(e)?e:(e.match(/\d+[xX]\d+|[A-Z]?[a-z]+|[A-Z]|\d+/g)??[]).join(`-`).toLowerCase();function rn(e,t,n=[]){if(t==null)throw Error(`[lucide]: iconNode is required when icon name is used`);return{name:nn(e),size:24,node:t,...n.length>0?{aliases:n}:{}}}var an=e=>{let t=``,n=!1;for(let r of e)r===`-`||r===`_`||r<=` `?n=t.length>0:(t.length===0?t+=r.toLowerCase():t+=n?r.toUpperCase():r,n=!1);return t},on=e=>{let t=an(e);return t.charAt(0).toUpperCase()+t.slice(1)},sn=(...e)=>{let t=new Set;for(let n of e)if(typeof n==`string`)for(let e of n.split(/\s+/))e&&t.add(e);return[...t].join(` `)},cn={xmlns:`http://www.w3.org/2000/svg`,width:24,height:24,viewBox:`0 0 24 24`,fill:`none`,stroke:`currentColor`,"stroke-width":2,"stroke-linecap":`round`,"stroke-linejoin":`round`};function ln(e){return e!=null}function un(e,t={}){let n=t.attributeNames??{},r=e=>n[e]??e,i=e.size??e.width??cn.width,a=e.size??e.height??cn.height,o=e.aliases?.filter(e=>typeof e==`string`&&e.trim()!==``).map(e=>`lucide-${e}`)??[],s=[...e.name?[`lucide-${e.name}`]:[],...o],c=t.className?.split(` `).filter(Boolean)??[],l=t.includeDefaultClasses===!1?sn(...c):sn(`lucide`,...s,...c),u=t.strokeWidth??cn[`stroke-width`];if(t.absoluteStrokeWidth){let n=Number(u)*Number(e.size??e.width??cn.width)/Number(t.size??t.width??cn.width);Number.isFinite(n)&&(u=n)}return[`svg`,{...Object.entries(cn).reduce((e,[t,n])=>(e[r(t)]=n,e),{}),...`color`in t&&t.color&&{[r(`stroke`)]:t.color},...`size`in t&&ln(t.size)&&{[r(`width`)]:t.size,[r(`height`)]:t.size},...`width`in t&&ln(t.width)&&{[r(`width`)]:t.width},...`height`in t&&ln(t.height)&&{[r(`height`)]:t.height},[r(`stroke-width`)]:u,...l&&{[r(`class`)]:l},[r(`viewBox`)]:`0 0 ${i} ${a}`,...t.hasA11yProp===!1?{[r(`aria-hidden`)]:`true`}:{},...`attributes`in t&&t.attributes},e.node.map(e=>{let[n,i,a]=e,o=t.nonScalingStroke?{[r(`vector-effect`)]:`non-scaling-stroke`,...i}:i;return a?[n,o,a]:[n,o]})]}function dn(e,t={}){return un(e,{...t,attributeNames:{...t.attributeNames,class:`className`,"stroke-width":`strokeWidth`,"stroke-linecap":`strokeLinecap`,"stroke-linejoin":`strokeLinejoin`,"vector-effect":`vectorEffect`}})}var fn=e=>{if(typeof e!=`object`||!e)return!1;for(let t in e)if(Object.prototype.hasOwnProperty.call(e,t)&&(t.startsWith(`aria-`)||t===`role`||t===`title`)&&e[t]!=null)return!0;return!1},pn=f.createContext({}),mn=f.forwardRef(({color:e,size:t,width:n,height:r,strokeWidth:i,absoluteStrokeWidth:a,nonScalingStroke:o,className:s=``,children:c,iconNode:l=[],icon:u={node:l,aliases:[],size:24},...d},p)=>{let{size:m=24,strokeWidth:h=2,absoluteStrokeWidth:g=!1,nonScalingStroke:_=!1,color:v=`currentColor`,className:y=``}=f.useContext(pn)??{},b=fn(d),[x,S,C=[]]=dn(u,{color:e??v,width:n??t??m,height:r??t??m,strokeWidth:i??h,absoluteStrokeWidth:a??g,nonScalingStroke:o??_,className:sn(y,s),hasA11yProp:b,attributes:d});return f.createElement(x,{ref:p,...S},[...C.map(([e,t])=>f.createElement(e,t)),...Array.isArray(c)?c:[c]])});function N(e,t=[],n=[]){let r=typeof e==`string`?rn(e,t,n):e,i=f.forwardRef(({className:e,...t},n)=>f.createElement(mn,{ref:n,icon:r,className:e,...t}));return r.name&&(i.displayName=on(r.name)),i}var hn={name:`alarm-clock`,size:24,node:[[`circle`,{cx:`12`,cy:`13`,r:`8`,key:`3y4lt7`}],[`path`,{d:`M12 9v4l2 2`,key:`1c63tq`}],[`path`,{d:`M5 3 2 6`,key:`18tl5t`}],[`path`,{d:`m22 6-3-3`,key:`1opdir`}],[`path`,{d:`M6.38 18.7 4 21`,key:`17xu3x`}],[`path`,{d:`M17.64 18.67 20 21`,key:`kv2oe2`}]]};hn.node;var gn=N(hn),_n={name:`app-window`,size:24,node:[[`rect`,{x:`2`,y:`4`,width:`20`,height:`16`,rx:`2`,key:`izxlao`}],[`path`,{d:`M14 4v4`,key:`o72zus`}],[`path`,{d:`M18 4v4`,key:`3b56o8`}],[`path`,{d:`M2 8h20`,key:`d11cs7`}]]};_n.node;var vn=N(_n),yn={name:`boxes`,size:24,node:[[`path`,{d:`M2.97 12.92A2 2 0 0 0 2 14.63v3.24a2 2 0 0 0 .97 1.71l3 1.8a2 2 0 0 0 2.06 0L12 19v-5.5l-5-3z`,key:`1qlbk4`}],[`path`,{d:`m7 16.5-4.74-2.85`,key:`1o9zyk`}],[`path`,{d:`m7 16.5 5-3`,key:`va8pkn`}],[`path`,{d:`M7 16.5v5.17`,key:`jnp8gn`}],[`path`,{d:`M12 13.5V19l3.97 2.38a2 2 0 0 0 2.06 0l3-1.8a2 2 0 0 0 .97-1.71v-3.24a2 2 0 0 0-.97-1.71L17 10.5z`,key:`5rf302`}],[`path`,{d:`m17 16.5-5-3`,key:`8arw3v`}],[`path`,{d:`m17 16.5 4.74-2.85`,key:`8rfmw`}],[`path`,{d:`M17 16.5v5.17`,key:`k6z78m`}],[`path`,{d:`M7.97 4.42A2 2 0 0 0 7 6.13v4.37l5 3 5-3V6.13a2 2 0 0 0-.97-1.71l-3-1.8a2 2 0 0 0-2.06 0z`,key:`l0qva1`}],[`path`,{d:`M12 8 7.26 5.15`,key:`1vbdud`}],[`path`,{d:`m12 8 4.74-2.85`,key:`3rx089`}],[`path`,{d:`M12 13.5V8`,key:`1io7kd`}]]};yn.node;var bn=N(yn),xn={name:`braces`,size:24,node:[[`path`,{d:`M8 3H7a2 2 0 0 0-2 2v5a2 2 0 0 1-2 2 2 2 0 0 1 2 2v5c0 1.1.9 2 2 2h1`,key:`ezmyqa`}],[`path`,{d:`M16 21h1a2 2 0 0 0 2-2v-5c0-1.1.9-2 2-2a2 2 0 0 1-2-2V5a2 2 0 0 0-2-2h-1`,key:`e1hn23`}]],aliases:[`curly-braces`]};xn.node;var Sn=N(xn),Cn={name:`chart-column`,size:24,node:[[`path`,{d:`M3 3v16a2 2 0 0 0 2 2h16`,key:`c24i48`}],[`path`,{d:`M18 17V9`,key:`2bz60n`}],[`path`,{d:`M13 17V5`,key:`1frdt8`}],[`path`,{d:`M8 17v-3`,key:`17ska0`}]],aliases:[`bar-chart-3`]};Cn.node;var wn=N(Cn),Tn={name:`check`,size:24,node:[[`path`,{d:`M20 6 9 17l-5-5`,key:`1gmf2c`}]]};Tn.node;var En=N(Tn),er={name:`chevron-down`,size:24,node:[[`path`,{d:`m6 9 6 6 6-6`,key:`qrunsl`}]]};er.node;var tr=N(er),nr={name:`chevron-right`,size:24,node:[[`path`,{d:`m9 18 6-6-6-6`,key:`mthhwq`}]]};nr.node;var rr=N(nr),ir={name:`circle-exclamation-point`,size:24,node:[[`circle`,{cx:`12`,cy:`12`,r:`10`,key:`1mglay`}],[`line`,{x1:`12`,x2:`12`,y1:`8`,y2:`12`,key:`1pkeuh`}],[`line`,{x1:`12`,x2:`12.01`,y1:`16`,y2:`16`,key:`4dfq90`}]],aliases:[`alert-circle`,`circle-alert`]};ir.node;var ar=N(ir),or={name:`circle-user-round`,size:24,node:[[`path`,{d:`M17.925 20.056a6 6 0 0 0-11.851.001`,key:`z69sun`}],[`circle`,{cx:`12`,cy:`11`,r:`4`,key:`1gt34v`}],[`circle`,{cx:`12`,cy:`12`,r:`10`,key:`1mglay`}]],aliases:[`user-circle-2`]};or.node;var sr=N(or),cr={name:`clipboard-list`,size:24,node:[[`rect`,{width:`8`,height:`4`,x:`8`,y:`2`,rx:`1`,ry:`1`,key:`tgr4d6`}],[`path`,{d:`M16 4h2a2 2 0 0 1 2 2v14a2 2 0 0 1-2 2H6a2 2 0 0 1-2-2V6a2 2 0 0 1 2-2h2`,key:`116196`}],[`path`,{d:`M12 11h4`,key:`1jrz19`}],[`path`,{d:`M12 16h4`,key:`n85exb`}],[`path`,{d:`M8 11h.01`,key:`1dfujw`}],[`path`,{d:`M8 16h.01`,key:`18s6g9`}]]};cr.node;var lr=N(cr),ur={name:`columns-2`,size:24,node:[[`rect`,{width:`18`,height:`18`,x:`3`,y:`3`,rx:`2`,key:`afitv7`}],[`path`,{d:`M12 3v18`,key:`108xh3`}]],aliases:[`columns`]};ur.node;var dr=N(ur),fr={name:`copy`,size:24,node:[[`rect`,{width:`14`,height:`14`,x:`8`,y:`8`,rx:`2`,ry:`2`,key:`17jyea`}],[`path`,{d:`M4 16c-1.1 0-2-.9-2-2V4c0-1.1.9-2 2-2h10c1.1 0 2 .9 2 2`,key:`zix9uf`}]]};fr.node;var pr=N(fr),mr={name:`database`,size:24,node:[[`ellipse`,{cx:`12`,cy:`5`,rx:`9`,ry:`3`,key:`msslwz`}],[`path`,{d:`M3 5v14a9 3 0 0 0 18 0V5`,key:`aqi0yr`}],[`path`,{d:`M3 12a9 3 0 0 0 18 0`,key:`115u2b`}]]};mr.node;var hr=N(mr),gr={name:`ellipsis`,size:24,node:[[`circle`,{cx:`12`,cy:`12`,r:`1`,key:`41hilf`}],[`circle`,{cx:`19`,cy:`12`,r:`1`,key:`1wjl8i`}],[`circle`,{cx:`5`,cy:`12`,r:`1`,key:`1pcz8c`}]],aliases:[`more-horizontal`]};gr.node;var _r=N(gr),P={name:`external-link`,size:24,node:[[`path`,{d:`M15 3h6v6`,key:`1q9fwt`}],[`path`,{d:`M10 14 21 3`,key:`gplh6r`}],[`path`,{d:`M18 13v6a2 2 0 0 1-2 2H5a2 2 0 0 1-2-2V8a2 2 0 0 1 2-2h6`,key:`a6xqqp`}]]};P.node;var vr=N(P),yr={name:`file`,size:24,node:[[`path`,{d:`M6 22a2 2 0 0 1-2-2V4a2 2 0 0 1 2-2h8a2.4 2.4 0 0 1 1.704.706l3.588 3.588A2.4 2.4 0 0 1 20 8v12a2 2 0 0 1-2 2z`,key:`1oefj6`}],[`path`,{d:`M14 2v5a1 1 0 0 0 1 1h5`,key:`wfsgrz`}]]};yr.node;var br=N(yr),xr={name:`flag`,size:24,node:[[`path`,{d:`M4 22V4a1 1 0 0 1 .4-.8A6 6 0 0 1 8 2c3 0 5 2 7.333 2q2 0 3.067-.8A1 1 0 0 1 20 4v10a1 1 0 0 1-.4.8A6 6 0 0 1 16 16c-3 0-5-2-8-2a6 6 0 0 0-4 1.528`,key:`1jaruq`}]]};xr.node;var Sr=N(xr),Cr={name:`folder-sync`,size:24,node:[[`path`,{d:`M9 20H4a2 2 0 0 1-2-2V5a2 2 0 0 1 2-2h3.9a2 2 0 0 1 1.69.9l.81 1.2a2 2 0 0 0 1.67.9H20a2 2 0 0 1 2 2v.5`,key:`1dkoa9`}],[`path`,{d:`M12 10v4h4`,key:`1czhmt`}],[`path`,{d:`m12 14 1.535-1.605a5 5 0 0 1 8 1.5`,key:`lvuxfi`}],[`path`,{d:`M22 22v-4h-4`,key:`1ewp4q`}],[`path`,{d:`m22 18-1.535 1.605a5 5 0 0 1-8-1.5`,key:`14ync0`}]]};Cr.node;var wr=N(Cr),Tr={name:`folder-tree`,size:24,node:[[`path`,{d:`M20 10a1 1 0 0 0 1-1V6a1 1 0 0 0-1-1h-2.5a1 1 0 0 1-.8-.4l-.9-1.2A1 1 0 0 0 15 3h-2a1 1 0 0 0-1 1v5a1 1 0 0 0 1 1Z`,key:`hod4my`}],[`path`,{d:`M20 21a1 1 0 0 0 1-1v-3a1 1 0 0 0-1-1h-2.9a1 1 0 0 1-.88-.55l-.42-.85a1 1 0 0 0-.92-.6H13a1 1 0 0 0-1 1v5a1 1 0 0 0 1 1Z`,key:`w4yl2u`}],[`path`,{d:`M3 5a2 2 0 0 0 2 2h3`,key:`f2jnh7`}],[`path`,{d:`M3 3v13a2 2 0 0 0 2 2h3`,key:`k8epm1`}]]};Tr.node;var Er=N(Tr),ei={name:`folder`,size:24,node:[[`path`,{d:`M20 20a2 2 0 0 0 2-2V8a2 2 0 0 0-2-2h-7.9a2 2 0 0 1-1.69-.9L9.6 3.9A2 2 0 0 0 7.93 3H4a2 2 0 0 0-2 2v13a2 2 0 0 0 2 2Z`,key:`1kt360`}]]};ei.node;var ti=N(ei),ni={name:`keyboard`,size:24,node:[[`path`,{d:`M10 8h.01`,key:`1r9ogq`}],[`path`,{d:`M12 12h.01`,key:`1mp3jc`}],[`path`,{d:`M14 8h.01`,key:`1primd`}],[`path`,{d:`M16 12h.01`,key:`1l6xoz`}],[`path`,{d:`M18 8h.01`,key:`emo2bl`}],[`path`,{d:`M6 8h.01`,key:`x9i8wu`}],[`path`,{d:`M7 16h10`,key:`wp8him`}],[`path`,{d:`M8 12h.01`,key:`czm47f`}],[`rect`,{width:`20`,height:`16`,x:`2`,y:`4`,rx:`2`,key:`18n3k1`}]]};ni.node;var ri=N(ni),ii={name:`layers`,size:24,node:[[`path`,{d:`M12.83 2.18a2 2 0 0 0-1.66 0L2.6 6.08a1 1 0 0 0 0 1.83l8.58 3.91a2 2 0 0 0 1.66 0l8.58-3.9a1 1 0 0 0 0-1.83z`,key:`zw3jo`}],[`path`,{d:`M2 12a1 1 0 0 0 .58.91l8.6 3.91a2 2 0 0 0 1.65 0l8.58-3.9A1 1 0 0 0 22 12`,key:`1wduqc`}],[`path`,{d:`M2 17a1 1 0 0 0 .58.91l8.6 3.91a2 2 0 0 0 1.65 0l8.58-3.9A1 1 0 0 0 22 17`,key:`kqbvx6`}]],aliases:[`layers-3`]};ii.node;var ai=N(ii),oi={name:`layout-dashboard`,size:24,node:[[`rect`,{width:`7`,height:`9`,x:`3`,y:`3`,rx:`1`,key:`10lvy0`}],[`rect`,{width:`7`,height:`5`,x:`14`,y:`3`,rx:`1`,key:`16une8`}],[`rect`,{width:`7`,height:`9`,x:`14`,y:`12`,rx:`1`,key:`1hutg5`}],[`rect`,{width:`7`,height:`5`,x:`3`,y:`16`,rx:`1`,key:`ldoo1y`}]]};oi.node;var si=N(oi),ci={name:`loader-circle`,size:24,node:[[`path`,{d:`M21 12a9 9 0 1 1-6.219-8.56`,key:`13zald`}]],aliases:[`loader-2`]};ci.node;var li=N(ci),ui={name:`lock`,size:24,node:[[`rect`,{width:`18`,height:`11`,x:`3`,y:`11`,rx:`2`,ry:`2`,key:`1w4ew1`}],[`path`,{d:`M7 11V7a5 5 0 0 1 10 0v4`,key:`fwvmzm`}]]};ui.node;var di=N(ui),fi={name:`megaphone`,size:24,node:[[`path`,{d:`M11 6a13 13 0 0 0 8.4-2.8A1 1 0 0 1 21 4v12a1 1 0 0 1-1.6.8A13 13 0 0 0 11 14H5a2 2 0 0 1-2-2V8a2 2 0 0 1 2-2z`,key:`q8bfy3`}],[`path`,{d:`M6 14a12 12 0 0 0 2.4 7.2 2 2 0 0 0 3.2-2.4A8 8 0 0 1 10 14`,key:`1853fq`}],[`path`,{d:`M8 6v8`,key:`15ugcq`}]]};fi.node;var pi=N(fi),mi={name:`octagon-exclamation-point`,size:24,node:[[`path`,{d:`M12 16h.01`,key:`1drbdi`}],[`path`,{d:`M12 8v4`,key:`1got3b`}],[`path`,{d:`M15.312 2a2 2 0 0 1 1.414.586l4.688 4.688A2 2 0 0 1 22 8.688v6.624a2 2 0 0 1-.586 1.414l-4.688 4.688a2 2 0 0 1-1.414.586H8.688a2 2 0 0 1-1.414-.586l-4.688-4.688A2 2 0 0 1 2 15.312V8.688a2 2 0 0 1 .586-1.414l4.688-4.688A2 2 0 0 1 8.688 2z`,key:`1fd625`}]],aliases:[`alert-octagon`,`octagon-alert`]};mi.node;var hi=N(mi),gi={name:`pencil`,size:24,node:[[`path`,{d:`M21.174 6.812a1 1 0 0 0-3.986-3.987L3.842 16.174a2 2 0 0 0-.5.83l-1.321 4.352a.5.5 0 0 0 .623.622l4.353-1.32a2 2 0 0 0 .83-.497z`,key:`1a8usu`}],[`path`,{d:`m15 5 4 4`,key:`1mk7zo`}]]};gi.node;var _i=N(gi),vi={name:`pin`,size:24,node:[[`path`,{d:`M12 17v5`,key:`bb1du9`}],[`path`,{d:`M9 10.76a2 2 0 0 1-1.11 1.79l-1.78.9A2 2 0 0 0 5 15.24V16a1 1 0 0 0 1 1h12a1 1 0 0 0 1-1v-.76a2 2 0 0 0-1.11-1.79l-1.78-.9A2 2 0 0 1 15 10.76V7a1 1 0 0 1 1-1 2 2 0 0 0 0-4H8a2 2 0 0 0 0 4 1 1 0 0 1 1 1z`,key:`1nkz8b`}]]};vi.node;var yi=N(vi),bi={name:`radio-tower`,size:24,node:[[`path`,{d:`M4.9 16.1C1 12.2 1 5.8 4.9 1.9`,key:`s0qx1y`}],[`path`,{d:`M7.8 4.7a6.14 6.14 0 0 0-.8 7.5`,key:`1idnkw`}],[`circle`,{cx:`12`,cy:`9`,r:`2`,key:`1092wv`}],[`path`,{d:`M16.2 4.8c2 2 2.26 5.11.8 7.47`,key:`ojru2q`}],[`path`,{d:`M19.1 1.9a9.96 9.96 0 0 1 0 14.1`,key:`rhi7fg`}],[`path`,{d:`M9.5 18h5`,key:`mfy3pd`}],[`path`,{d:`m8 22 4-11 4 11`,key:`25yftu`}]]};bi.node;var xi=N(bi),Si={name:`search`,size:24,node:[[`path`,{d:`m21 21-4.34-4.34`,key:`14j7rj`}],[`circle`,{cx:`11`,cy:`11`,r:`8`,key:`4ej97u`}]]};Si.node;var Ci=N(Si),wi={name:`server-cog`,size:24,node:[[`path`,{d:`m10.852 14.772-.383.923`,key:`11vil6`}],[`path`,{d:`M13.148 14.772a3 3 0 1 0-2.296-5.544l-.383-.923`,key:`1v3clb`}],[`path`,{d:`m13.148 9.228.383-.923`,key:`t2zzyc`}],[`path`,{d:`m13.53 15.696-.382-.924a3 3 0 1 1-2.296-5.544`,key:`1bxfiv`}],[`path`,{d:`m14.772 10.852.923-.383`,key:`k9m8cz`}],[`path`,{d:`m14.772 13.148.923.383`,key:`1xvhww`}],[`path`,{d:`M4.5 10H4a2 2 0 0 1-2-2V4a2 2 0 0 1 2-2h16a2 2 0 0 1 2 2v4a2 2 0 0 1-2 2h-.5`,key:`tn8das`}],[`path`,{d:`M4.5 14H4a2 2 0 0 0-2 2v4a2 2 0 0 0 2 2h16a2 2 0 0 0 2-2v-4a2 2 0 0 0-2-2h-.5`,key:`1g2pve`}],[`path`,{d:`M6 18h.01`,key:`uhywen`}],[`path`,{d:`M6 6h.01`,key:`1utrut`}],[`path`,{d:`m9.228 10.852-.923-.383`,key:`1wtb30`}],[`path`,{d:`m9.228 13.148-.923.383`,key:`1a830x`}]]};wi.node;var Ti=N(wi),Ei={name:`settings`,size:24,node:[[`path`,{d:`M9.671 4.136a2.34 2.34 0 0 1 4.659 0 2.34 2.34 0 0 0 3.319 1.915 2.34 2.34 0 0 1 2.33 4.033 2.34 2.34 0 0 0 0 3.831 2.34 2.34 0 0 1-2.33 4.033 2.34 2.34 0 0 0-3.319 1.915 2.34 2.34 0 0 1-4.659 0 2.34 2.34 0 0 0-3.32-1.915 2.34 2.34 0 0 1-2.33-4.033 2.34 2.34 0 0 0 0-3.831A2.34 2.34 0 0 1 6.35 6.051a2.34 2.34 0 0 0 3.319-1.915`,key:`1i5ecw`}],[`circle`,{cx:`12`,cy:`12`,r:`3`,key:`1v7zrd`}]]};Ei.node;var ea=N(Ei),ta={name:`sigma`,size:24,node:[[`path`,{d:`M18 7V5a1 1 0 0 0-1-1H6.5a.5.5 0 0 0-.4.8l4.5 6a2 2 0 0 1 0 2.4l-4.5 6a.5.5 0 0 0 .4.8H17a1 1 0 0 0 1-1v-2`,key:`wuwx1p`}]]};ta.node;var na=N(ta),ra={name:`siren`,size:24,node:[[`path`,{d:`M7 18v-6a5 5 0 1 1 10 0v6`,key:`pcx96s`}],[`path`,{d:`M5 21a1 1 0 0 0 1 1h12a1 1 0 0 0 1-1v-1a2 2 0 0 0-2-2H7a2 2 0 0 0-2 2z`,key:`1b4s83`}],[`path`,{d:`M21 12h1`,key:`jtio3y`}],[`path`,{d:`M18.5 4.5 18 5`,key:`g5sp9y`}],[`path`,{d:`M2 12h1`,key:`1uaihz`}],[`path`,{d:`M12 2v1`,key:`11qlp1`}],[`path`,{d:`m4.929 4.929.707.707`,key:`1i51kw`}],[`path`,{d:`M12 12v6`,key:`3ahymv`}]]};ra.node;var ia=N(ra),aa={name:`sun-moon`,size:24,node:[[`path`,{d:`M12 2v2`,key:`tus03m`}],[`path`,{d:`M14.837 16.385a6 6 0 1 1-7.223-7.222c.624-.147.97.66.715 1.248a4 4 0 0 0 5.26 5.259c.589-.255 1.396.09 1.248.715`,key:`xlf6rm`}],[`path`,{d:`M16 12a4 4 0 0 0-4-4`,key:`6vsxu`}],[`path`,{d:`m19 5-1.256 1.256`,key:`1yg6a6`}],[`path`,{d:`M20 12h2`,key:`1q8mjw`}]]};aa.node;var oa=N(aa),sa={name:`table-2`,size:24,node:[[`path`,{d:`M3 9h18`,key:`1pudct`}],[`path`,{d:`M9 3v18`,key:`fh3hqa`}],[`rect`,{x:`3`,y:`3`,width:`18`,height:`18`,rx:`2`,key:`h1oib`}]]};sa.node;var ca=N(sa),la={name:`tag`,size:24,node:[[`path`,{d:`M12.586 2.586A2 2 0 0 0 11.172 2H4a2 2 0 0 0-2 2v7.172a2 2 0 0 0 .586 1.414l8.704 8.704a2.426 2.426 0 0 0 3.42 0l6.58-6.58a2.426 2.426 0 0 0 0-3.42z`,key:`vktsd0`}],[`circle`,{cx:`7.5`,cy:`7.5`,r:`.5`,fill:`currentColor`,key:`kqv944`}]]};la.node;var ua=N(la),da={name:`triangle-exclamation-point`,size:24,node:[[`path`,{d:`m21.73 18-8-14a2 2 0 0 0-3.48 0l-8 14A2 2 0 0 0 4 21h16a2 2 0 0 0 1.73-3`,key:`wmoenq`}],[`path`,{d:`M12 9v4`,key:`juzpu7`}],[`path`,{d:`M12 17h.01`,key:`p32p05`}]],aliases:[`alert-triangle`,`triangle-alert`]};da.node;var fa=N(da),pa={name:`view`,size:24,node:[[`path`,{d:`M21 17v2a2 2 0 0 1-2 2H5a2 2 0 0 1-2-2v-2`,key:`mrq65r`}],[`path`,{d:`M21 7V5a2 2 0 0 0-2-2H5a2 2 0 0 0-2 2v2`,key:`be3xqs`}],[`circle`,{cx:`12`,cy:`12`,r:`1`,key:`41hilf`}],[`path`,{d:`M18.944 12.33a1 1 0 0 0 0-.66 7.5 7.5 0 0 0-13.888 0 1 1 0 0 0 0 .66 7.5 7.5 0 0 0 13.888 0`,key:`11ak4c`}]]};pa.node;var ma=N(pa),ha={name:`warehouse`,size:24,node:[[`path`,{d:`M18 21V10a1 1 0 0 0-1-1H7a1 1 0 0 0-1 1v11`,key:`pb2vm6`}],[`path`,{d:`M22 19a2 2 0 0 1-2 2H4a2 2 0 0 1-2-2V8a2 2 0 0 1 1.132-1.803l7.95-3.974a2 2 0 0 1 1.837 0l7.948 3.974A2 2 0 0 1 22 8z`,key:`doq5xv`}],[`path`,{d:`M6 13h12`,key:`yf64js`}],[`path`,{d:`M6 17h12`,key:`1jwigz`}]]};ha.node;var ga=N(ha),_a={name:`workflow`,size:24,node:[[`rect`,{width:`8`,height:`8`,x:`3`,y:`3`,rx:`2`,key:`by2w9f`}],[`path`,{d:`M7 11v4a2 2 0 0 0 2 2h4`,key:`xkn7yn`}],[`rect`,{width:`8`,height:`8`,x:`13`,y:`13`,rx:`2`,key:`1cgmvn`}]]};_a.node;var va=N(_a),ya={name:`zap`,size:24,node:[[`path`,{d:`M15.914 4a1.5 1.5 0 0 0-2.474-1.561l-9 9A1.5 1.5 0 0 0 5.5 14h4.002a.5.5 0 0 1 .471.666L8.086 20a1.5 1.5 0 0 0 2.475 1.56l9-9A1.5 1.5 0 0 0 18.5 10h-3.997a.5.5 0 0 1-.472-.667z`,key:`1ozidm`}]]};ya.node;var ba=N(ya),xa=e((e=>{function t(e,t){var n=e.length;for(e.push(t);0<n;){var r=n-1>>>1,a=e[r];if(0<i(a,t))e[r]=t,e[n]=a,n=r;else break}}function n(e){return e.length===0?null:e[0]}function r(e){if(e.length===0)return null;var t=e[0],n=e.pop();if(n!==t){e[0]=n;for(var r=0,a=e.length,o=a>>>1;r<o;){var s=2*(r+1)-1,c=e[s],l=s+1,u=e[l];if(0>i(c,n))l<a&&0>i(u,c)?(e[r]=u,e[l]=n,r=l):(e[r]=c,e[s]=n,r=s);else if(l<a&&0>i(u,n))e[r]=u,e[l]=n,r=l;else break}}return t}function i(e,t){var n=e.sortIndex-t.sortIndex;return n===0?e.id-t.id:n}if(e.unstable_now=void 0,typeof performance==`object`&&typeof performance.now==`function`){var a=performance;e.unstable_now=function(){return a.now()}}else{var o=Date,s=o.now();e.unstable_now=function(){return o.now()-s}}var c=[],l=[],u=1,d=null,f=3,p=!1,m=!1,h=!1,g=!1,_=typeof setTimeout==`function`?setTimeout:null,v=typeof clearTimeout==`function`?clearTimeout:null,y=typeof setImmediate<`u`?setImmediate:null;function b(e){for(var i=n(l);i!==null;){if(i.callback===null)r(l);else if(i.startTime<=e)r(l),i.sortIndex=i.expirationTime,t(c,i);else break;i=n(l)}}function x(e){if(h=!1,b(e),!m){if(n(c)!==null)m=!0,S||(S=!0,ee());else{var t=n(l);t!==null&&ne(x,t.startTime-e)}}}var S=!1,C=-1,w=5,T=-1;function E(){return g?!0:!(e.unstable_now()-T<w)}function D(){if(g=!1,S){var t=e.unstable_now();T=t;var i=!0;try{e:{m=!1,h&&(h=!1,v(C),C=-1),p=!0;var a=f;try{t:{for(b(t),d=n(c);d!==null&&!(d.expirationTime>t&&E());){var o=d.callback;if(typeof o==`function`){d.callback=null,f=d.priorityLevel;var s=o(d.expirationTime<=t);if(t=e.unstable_now(),typeof s==`function`){d.callback=s,b(t),i=!0;break t}d===n(c)&&r(c),b(t)}else r(c);d=n(c)}if(d!==null)i=!0;else{var u=n(l);u!==null&&ne(x,u.startTime-t),i=!1}}break e}finally{d=null,f=a,p=!1}i=void 0}}finally{i?ee():S=!1}}}var ee;if(typeof y==`function`)ee=function(){y(D)};else if(typeof MessageChannel<`u`){var O=new MessageChannel,te=O.port2;O.port1.onmessage=D,ee=function(){te.postMessage(null)}}else ee=function(){_(D,0)};function ne(t,n){C=_(function(){t(e.unstable_now())},n)}e.unstable_IdlePriority=5,e.unstable_ImmediatePriority=1,e.unstable_LowPriority=4,e.unstable_NormalPriority=3,e.unstable_Profiling=null,e.unstable_UserBlockingPriority=2,e.unstable_cancelCallback=function(e){e.callback=null},e.unstable_forceFrameRate=function(e){0>e||125<e?console.error(`forceFrameRate takes a positive int between 0 and 125, forcing frame rates higher than 125 fps is not supported`):w=0<e?Math.floor(1e3/e):5},e.unstable_getCurrentPriorityLevel=function(){return f},e.unstable_next=function(e){switch(f){case 1:case 2:case 3:var t=3;break;default:t=f}var n=f;f=t;try{return e()}finally{f=n}},e.unstable_requestPaint=function(){g=!0},e.unstable_runWithPriority=function(e,t){switch(e){case 1:case 2:case 3:case 4:case 5:break;default:e=3}var n=f;f=e;try{return t()}finally{f=n}},e.unstable_scheduleCallback=function(r,i,a){var o=e.unstable_now();switch(typeof a==`object`&&a?(a=a.delay,a=typeof a==`number`&&0<a?o+a:o):a=o,r){case 1:var s=-1;break;case 2:s=250;break;case 5:s=0x3fffffff;break;case 4:s=1e4;break;default:s=5e3}return s=a+s,r={id:u++,callback:i,priorityLevel:r,startTime:a,expirationTime:s,sortIndex:-1},a>o?(r.sortIndex=a,t(l,r),n(c)===null&&r===n(l)&&(h?(v(C),C=-1):h=!0,ne(x,a-o))):(r.sortIndex=s,t(c,r),m||p||(m=!0,S||(S=!0,ee()))),r},e.unstable_shouldYield=E,e.unstable_wrapCallback=function(e){var t=f;return function(){var n=f;f=t;try{return e.apply(this,arguments)}finally{f=n}}}})),Sa=e(((e,t)=>{t.exports=xa()})),Ca=e((e=>{var t=d();function n(e){var t=`https://react.dev/errors/`+e;if(1<arguments.length){t+=`?args[]=`+encodeURIComponent(arguments[1]);for(var n=2;n<arguments.length;n++)t+=`&args[]=`+encodeURIComponent(arguments[n])}return`Minified React error #`+e+`; visit `+t+` for the full message or use the non-minified dev environment for full errors and additional helpful warnings.`}function r(){}var i={d:{f:r,r:function(){throw Error(n(522))},D:r,C:r,L:r,m:r,X:r,S:r,M:r},p:0,findDOMNode:null},a=Symbol.for(`react.portal`),o=Symbol.for(`react.recoverable`),s=Symbol.for(`react.optimistic_key`),c=t.__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE;function l(e,t){if(e===`font`)return``;if(typeof t==`string`)return t===`use-credentials`?t:``}e.__DOM_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE=i,e.browser=function(e){return{$$typeof:o,_reason:e}},e.createPortal=function(e,t){var r=2<arguments.length&&arguments[2]!==void 0?arguments[2]:null;if(!t||t.nodeType!==1&&t.nodeType!==9&&t.nodeType!==11)throw Error(n(299));return function(e,t,n){var r=3<arguments.length&&arguments[3]!==void 0?arguments[3]:null;return{$$typeof:a,key:r==null?null:r===s?s:``+r,children:e,containerInfo:t,implementation:n}}(e,t,null,r)},e.flushSync=function(e){var t=c.T,n=i.p;try{if(c.T=null,i.p=2,e)return e()}finally{c.T=t,i.p=n,i.d.f()}},e.preconnect=function(e,t){typeof e==`string`&&(t?(t=t.crossOrigin,t=typeof t==`string`?t===`use-credentials`?t:``:void 0):t=null,i.d.C(e,t))},e.prefetchDNS=function(e){typeof e==`string`&&i.d.D(e)},e.preinit=function(e,t){if(typeof e==`string`&&t&&typeof t.as==`string`){var n=t.as,r=l(n,t.crossOrigin),a=typeof t.integrity==`string`?t.integrity:void 0,o=typeof t.fetchPriority==`string`?t.fetchPriority:void 0;n===`style`?i.d.S(e,typeof t.precedence==`string`?t.precedence:void 0,{crossOrigin:r,integrity:a,fetchPriority:o}):n===`script`&&i.d.X(e,{crossOrigin:r,integrity:a,fetchPriority:o,nonce:typeof t.nonce==`string`?t.nonce:void 0})}},e.preinitModule=function(e,t){if(typeof e==`string`){if(typeof t==`object`&&t){if(t.as==null||t.as===`script`){var n=l(t.as,t.crossOrigin);i.d.M(e,{crossOrigin:n,integrity:typeof t.integrity==`string`?t.integrity:void 0,nonce:typeof t.nonce==`string`?t.nonce:void 0,fetchPriority:typeof t.fetchPriority==`string`?t.fetchPriority:void 0})}}else t??i.d.M(e)}},e.preload=function(e,t){if(typeof e==`string`&&typeof t==`object`&&t&&typeof t.as==`string`){var n=t.as,r=l(n,t.crossOrigin);i.d.L(e,n,{crossOrigin:r,integrity:typeof t.integrity==`string`?t.integrity:void 0,nonce:typeof t.nonce==`string`?t.nonce:void 0,type:typeof t.type==`string`?t.type:void 0,fetchPriority:typeof t.fetchPriority==`string`?t.fetchPriority:void 0,referrerPolicy:typeof t.referrerPolicy==`string`?t.referrerPolicy:void 0,imageSrcSet:typeof t.imageSrcSet==`string`?t.imageSrcSet:void 0,imageSizes:typeof t.imageSizes==`string`?t.imageSizes:void 0,media:typeof t.media==`string`?t.media:void 0})}},e.preloadModule=function(e,t){if(typeof e==`string`){if(t){var n=l(t.as,t.crossOrigin);i.d.m(e,{as:typeof t.as==`string`&&t.as!==`script`?t.as:void 0,crossOrigin:n,integrity:typeof t.integrity==`string`?t.integrity:void 0,nonce:typeof t.nonce==`string`?t.nonce:void 0,fetchPriority:typeof t.fetchPriority==`string`?t.fetchPriority:void 0})}else i.d.m(e)}},e.requestFormReset=function(e){i.d.r(e)},e.unstable_batchedUpdates=function(e,t){return e(t)},e.useFormState=function(e,t,n){return c.H.useFormState(e,t,n)},e.useFormStatus=function(){return c.H.useHostTransitionStatus()},e.version=`19.3.1`})),wa=e(((e,t)=>{function n(){if(typeof __REACT_DEVTOOLS_GLOBAL_HOOK__<`u`&&typeof __REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE==`function`)try{__REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE(n)}catch(e){console.error(e)}}n(),t.exports=Ca()})),Ta=e((e=>{var t=Sa(),n=d(),r=wa();function i(e){var t=`https://react.dev/errors/`+e;if(1<arguments.length){t+=`?args[]=`+encodeURIComponent(arguments[1]);for(var n=2;n<arguments.length;n++)t+=`&args[]=`+encodeURIComponent(arguments[n])}return`Minified React error #`+e+`; visit `+t+` for the full message or use the non-minified dev environment for full errors and additional helpful warnings.`}function a(e){for(var t=e,n=t;n&&!n.alternate;)(t=n).flags&4098&&(e=t.return),n=t.return;for(;t.return;)t=t.return;return t.tag===3?e:null}function o(e){if(e.tag===13){var t=e.memoizedState;if(t===null&&(e=e.alternate)!==null&&(t=e.memoizedState),t!==null)return t.dehydrated}return null}function s(e){if(e.tag===31){var t=e.memoizedState;if(t===null&&(e=e.alternate)!==null&&(t=e.memoizedState),t!==null)return t.dehydrated}return null}function c(e){if(a(e)!==e)throw Error(i(188))}function l(e){var t=e.tag;if(t===5||t===26||t===27||t===6)return e;for(e=e.child;e!==null;){if((t=l(e))!==null)return t;e=e.sibling}return null}function u(e,t,n,r,i,a){for(;e!==null;){if((e.tag===5||e.tag===27||e.tag===6)&&n(e,r,i,a)||(e.tag!==22||e.memoizedState===null)&&(t||e.tag!==5&&e.tag!==27)&&u(e.child,t,n,r,i,a))return!0;e=e.sibling}return!1}function f(e){for(e=e.return;e!==null;){if(e.tag===3||e.tag===5||e.tag===27)return e;e=e.return}return null}function p(e){var t=!1;for(e=e.return;e!==null&&(e.tag===4&&(t=!0),e.tag!==3&&e.tag!==5&&e.tag!==27);)e=e.return;return t}function m(e){var t=[null,null],n=f(e);return n===null||h(t,e,n.child,{foundSelf:!1}),t}function h(e,t,n,r){for(;n!==null;){if(n===t)r.foundSelf=!0;else if(n.tag===5||n.tag===27||n.tag===6){if(r.foundSelf)return e[1]=n,!0;e[0]=n}else if((n.tag!==22||n.memoizedState===null)&&h(e,t,n.child,r))return!0;n=n.sibling}return!1}function g(e){switch(e.tag){case 5:case 27:case 6:return e.stateNode;case 3:return e.stateNode.containerInfo;default:throw Error(i(559))}}var _=null,v=null;function y(e,t,n){return e===n||e===t&&(_=e,!0)}function b(e,t,n){return e===n?(v=e,!1):e===t&&(v!==null&&(_=e),!0)}function x(e){if(e===null)return null;do e=e===null?null:e.return;while(e&&e.tag!==5&&e.tag!==27&&e.tag!==3);return e||null}function S(e,t,n){for(var r=0,i=e;i;i=n(i))r++;i=0;for(var a=t;a;a=n(a))i++;for(;0<r-i;)e=n(e),r--;for(;0<i-r;)t=n(t),i--;for(;r--;){if(e===t||t!==null&&e===t.alternate)return e;e=n(e),t=n(t)}return null}var C=Object.assign,w=Symbol.for(`react.element`),T=Symbol.for(`react.transitional.element`),E=Symbol.for(`react.portal`),D=Symbol.for(`react.fragment`),ee=Symbol.for(`react.strict_mode`),O=Symbol.for(`react.profiler`),te=Symbol.for(`react.consumer`),ne=Symbol.for(`react.context`),k=Symbol.for(`react.forward_ref`),re=Symbol.for(`react.suspense`),ie=Symbol.for(`react.suspense_list`),ae=Symbol.for(`react.memo`),oe=Symbol.for(`react.lazy`),se=Symbol.for(`react.activity`),ce=Symbol.for(`react.legacy_hidden`),le=Symbol.for(`react.memo_cache_sentinel`),ue=Symbol.for(`react.view_transition`),de=Symbol.for(`react.recoverable`),fe=Symbol.iterator;function pe(e){return typeof e!=`object`||!e?null:typeof(e=fe&&e[fe]||e[`@@iterator`])==`function`?e:null}var me=Symbol.for(`react.client.reference`);function he(e){if(e==null)return null;if(typeof e==`function`)return e.$$typeof===me?null:e.displayName||e.name||null;if(typeof e==`string`)return e;switch(e){case D:return`Fragment`;case O:return`Profiler`;case ee:return`StrictMode`;case re:return`Suspense`;case ie:return`SuspenseList`;case se:return`Activity`;case ue:return`ViewTransition`}if(typeof e==`object`)switch(e.$$typeof){case E:return`Portal`;case ne:return e.displayName||`Context`;case te:return(e._context.displayName||`Context`)+`.Consumer`;case k:var t=e.render;return e=e.displayName,e||=(e=t.displayName||t.name||``)===``?`ForwardRef`:`ForwardRef(`+e+`)`;case ae:return(t=e.displayName||null)===null?he(e.type)||`Memo`:t;case oe:t=e._payload,e=e._init;try{return he(e(t))}catch{}}return null}var ge=Array.isArray,A=n.__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE,j=r.__DOM_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE,_e={pending:!1,data:null,method:null,action:null},ve=[],ye=-1;function be(e){return{current:e}}function xe(e){0>ye||(e.current=ve[ye],ve[ye]=null,ye--)}function Se(e,t){ye++,ve[ye]=e.current,e.current=t}var M=be(null),Ce=be(null),we=be(null),Te=be(null);function Ee(e,t){switch(Se(we,t),Se(Ce,e),Se(M,null),t.nodeType){case 9:case 11:e=(e=t.documentElement)&&(e=e.namespaceURI)?g6(e):0;break;default:if(e=t.tagName,t=t.namespaceURI)t=g6(t),e=_6(t,e);else switch(e){case`svg`:e=1;break;case`math`:e=2;break;default:e=0}}xe(M),Se(M,e)}function et(){xe(M),xe(Ce),xe(we)}function tt(e){var t=e.memoizedState;t!==null&&(Cx._currentValue=t.memoizedState,Se(Te,e)),t=M.current;var n=_6(t,e.type);t!==n&&(Se(Ce,e),Se(M,n))}function nt(e){Ce.current===e&&(xe(M),xe(Ce)),Te.current===e&&(xe(Te),Cx._currentValue=_e)}var rt,it;function at(e){if(rt===void 0)try{throw Error()}catch(e){var t=e.stack.trim().match(/\n( *(at )?)/);rt=t&&t[1]||``,it=-1<e.stack.indexOf(`
    at`)?` (<anonymous>)`:-1<e.stack.indexOf(`@`)?`@unknown:0:0`:``}return`
`+rt+e+it}var ot=!1;function st(e,t){if(!e||ot)return``;ot=!0;var n=Error.prepareStackTrace;Error.prepareStackTrace=void 0;try{var r={DetermineComponentFrameRoot:function(){try{if(t){var n=function(){throw Error()};if(Object.defineProperty(n.prototype,"props",{set:function(){throw Error()}}),typeof Reflect==`object`&&Reflect.construct){try{Reflect.construct(n,[])}catch(e){var r=e}Reflect.construct(e,[],n)}else{try{n.call()}catch(e){r=e}n=!1;try{var i=Object.getOwnPropertyDescriptor(e.prototype,`props`);Object.defineProperty(e.prototype,"props",{configurable:!0,set:function(){throw Error()}}),n=!0,new e}finally{n&&(i===void 0?delete e.prototype.props:Object.defineProperty(e.prototype,"props",i))}}}else{try{throw Error()}catch(e){r=e}(n=e())&&typeof n.catch==`function`&&n.catch(function(){})}}catch(e){if(e&&r&&typeof e.stack==`string`)return[e.stack,r.stack]}return[null,null]}};r.DetermineComponentFrameRoot.displayName=`DetermineComponentFrameRoot`;var i=Object.getOwnPropertyDescriptor(r.DetermineComponentFrameRoot,`name`);i&&i.configurable&&Object.defineProperty(r.DetermineComponentFrameRoot,"name",{value:`DetermineComponentFrameRoot`});var a=r.DetermineComponentFrameRoot(),o=a[0],s=a[1];if(o&&s){var c=o.split(`
`),l=s.split(`
`);for(i=r=0;r<c.length&&!c[r].includes(`DetermineComponentFrameRoot`);)r++;for(;i<l.length&&!l[i].includes(`DetermineComponentFrameRoot`);)i++;if(r===c.length||i===l.length)for(r=c.length-1,i=l.length-1;1<=r&&0<=i&&c[r]!==l[i];)i--;for(;1<=r&&0<=i;r--,i--)if(c[r]!==l[i]){if(r!==1||i!==1)do if(r--,i--,0>i||c[r]!==l[i]){var u=`
`+c[r].replace(` at new `,` at `);return e.displayName&&u.includes(`<anonymous>`)&&(u=u.replace(`<anonymous>`,e.displayName)),u}while(1<=r&&0<=i);break}}}finally{ot=!1,Error.prepareStackTrace=n}return(n=e?e.displayName||e.name:``)?at(n):``}function ct(e,t){switch(e.tag){case 26:case 27:case 5:return at(e.type);case 16:return at(`Lazy`);case 13:return e.child!==t&&t!==null?at(`Suspense Fallback`):at(`Suspense`);case 19:return at(`SuspenseList`);case 0:case 15:return st(e.type,!1);case 11:return st(e.type.render,!1);case 1:return st(e.type,!0);case 31:return at(`Activity`);case 30:return at(`ViewTransition`);default:return``}}function lt(e){try{var t=``,n=null;do t+=ct(e,n),n=e,e=e.return;while(e);return t}catch(e){return`
Error generating stack: `+e.message+`
`+e.stack}}var ut=Object.prototype.hasOwnProperty,dt=t.unstable_scheduleCallback,ft=t.unstable_cancelCallback,pt=t.unstable_shouldYield,mt=t.unstable_requestPaint,ht=t.unstable_now,gt=t.unstable_getCurrentPriorityLevel,_t=t.unstable_ImmediatePriority,vt=t.unstable_UserBlockingPriority,yt=t.unstable_NormalPriority,bt=t.unstable_LowPriority,xt=t.unstable_IdlePriority,St=t.log,Ct=t.unstable_setDisableYieldValue,wt=null,Tt=null;function Et(e){if(typeof St==`function`&&Ct(e),Tt&&typeof Tt.setStrictMode==`function`)try{Tt.setStrictMode(wt,e)}catch{}}var en=Math.clz32?Math.clz32:function(e){return(e>>>=0)==0?32:31-(tn(e)/nn|0)|0},tn=Math.log,nn=Math.LN2,rn=256,an=262144,on=4194304;function sn(e){var t=e&42;if(t!==0)return t;switch(e&-e){case 1:return 1;case 2:return 2;case 4:return 4;case 8:return 8;case 16:return 16;case 32:return 32;case 64:return 64;case 128:return 128;case 256:case 512:case 1024:case 2048:case 4096:case 8192:case 16384:case 32768:case 65536:case 131072:return e&-e;case 262144:case 524288:case 1048576:case 2097152:return e&3932160;case 4194304:case 8388608:case 16777216:case 33554432:return e&62914560;case 67108864:return 67108864;case 0x8000000:return 0x8000000;case 268435456:return 268435456;case 536870912:return 536870912;case 0x40000000:return 0;default:return e}}function cn(e,t,n){var r=e.pendingLanes;if(r===0)return 0;var i=0,a=e.suspendedLanes,o=e.pingedLanes;e=e.warmLanes;var s=r&0x7ffffff;return s===0?(s=r&~a)===0?o===0?n||(n=r&~e)!==0&&(i=sn(n)):i=sn(o):i=sn(s):(r=s&~a)===0?(o&=s)===0?n||(n=s&~e)!==0&&(i=sn(n)):i=sn(o):i=sn(r),i===0?0:t!==0&&t!==i&&(t&a)===0&&(a=i&-i,n=t&-t,a>=n||a===32&&n&4194048)?t:i}function ln(e,t){return(e.pendingLanes&~(e.suspendedLanes&~e.pingedLanes)&t)===0}function un(e,t){t&8&&(t|=t&32);var n=e.entangledLanes;if(n!==0)for(e=e.entanglements,n&=t;0<n;){var r=31-en(n),i=1<<r;t|=e[r],n&=~i}return t}function dn(e,t){switch(e){case 1:case 2:case 4:case 8:case 64:return t+250;case 16:case 32:case 128:case 256:case 512:case 1024:case 2048:case 4096:case 8192:case 16384:case 32768:case 65536:case 131072:case 262144:case 524288:case 1048576:case 2097152:return t+5e3;default:return-1}}function fn(){var e=on;return!((on<<=1)&62914560)&&(on=4194304),e}function pn(e){for(var t=[],n=0;31>n;n++)t.push(e);return t}function mn(e,t){e.pendingLanes|=t,t!==268435456&&(e.suspendedLanes=0,e.pingedLanes=0,e.warmLanes=0)}function N(e,t,n){e.pendingLanes|=t,e.suspendedLanes&=~t;var r=31-en(t);e.entangledLanes|=t,e.entanglements[r]=e.entanglements[r]|0x40000000|n&261930}function hn(e,t){var n=e.entangledLanes|=t;for(e=e.entanglements;n;){var r=31-en(n),i=1<<r;i&t|e[r]&t&&(e[r]|=t),n&=~i}}function gn(e,t){var n=t&-t;return((n=n&42?1:_n(n))&(e.suspendedLanes|t))===0?n:0}function _n(e){switch(e){case 2:e=1;break;case 8:e=4;break;case 32:e=16;break;case 256:case 512:case 1024:case 2048:case 4096:case 8192:case 16384:case 32768:case 65536:case 131072:case 262144:case 524288:case 1048576:case 2097152:case 4194304:case 8388608:case 16777216:case 33554432:e=128;break;case 268435456:e=0x8000000;break;default:e=0}return e}function vn(e){return e&=-e,2<e?8<e?e&0x7ffffff?32:268435456:8:2}function yn(){var e=j.p;return e===0?(e=window.event)===void 0?32:u5(e.type):e}function bn(e,t){var n=j.p;try{return j.p=e,t()}finally{j.p=n}}var xn=Math.random().toString(36).slice(2),Sn=`__reactFiber$`+xn,Cn=`__reactProps$`+xn,wn=`__reactContainer$`+xn,Tn=`__reactEvents$`+xn,En=`__reactListeners$`+xn,er=`__reactHandles$`+xn,tr=`__reactResources$`+xn,nr=`__reactMarker$`+xn,rr=`__reactLoad$`+xn;function ir(e){delete e[Sn],delete e[Cn],delete e[En],delete e[er]}function ar(e){var t;if(t=e[Sn])return t;for(var n=e.parentNode;n;){if(t=n[wn]||n[Sn]){if(n=t.alternate,t.child!==null||n!==null&&n.child!==null)for(e=m8(e);e!==null;){if(n=e[Sn])return n;e=m8(e)}return t}e=n,n=e.parentNode}return null}function or(e){if(e=e[Sn]||e[wn]){var t=e.tag;if(t===5||t===6||t===13||t===31||t===26||t===27||t===3)return e}return null}function sr(e){var t=e.tag;if(t===5||t===26||t===27||t===6)return e.stateNode;throw Error(i(33))}function cr(e){var t=e[tr];return t||=e[tr]={hoistableStyles:new Map,hoistableScripts:new Map}}function lr(e){e[nr]=!0}function ur(e){e[rr]=void 0}var dr=new Set,fr={};function pr(e,t){mr(e,t),mr(e+`Capture`,t)}function mr(e,t){for(fr[e]=t,e=0;e<t.length;e++)dr.add(t[e])}var hr=RegExp(`^[:A-Z_a-z\\u00C0-\\u00D6\\u00D8-\\u00F6\\u00F8-\\u02FF\\u0370-\\u037D\\u037F-\\u1FFF\\u200C-\\u200D\\u2070-\\u218F\\u2C00-\\u2FEF\\u3001-\\uD7FF\\uF900-\\uFDCF\\uFDF0-\\uFFFD][:A-Z_a-z\\u00C0-\\u00D6\\u00D8-\\u00F6\\u00F8-\\u02FF\\u0370-\\u037D\\u037F-\\u1FFF\\u200C-\\u200D\\u2070-\\u218F\\u2C00-\\u2FEF\\u3001-\\uD7FF\\uF900-\\uFDCF\\uFDF0-\\uFFFD\\-.0-9\\u00B7\\u0300-\\u036F\\u203F-\\u2040]*$`),gr={},_r={},P=!1;function vr(){var e=P;return P=!1,e}function yr(e,t,n){if(ut.call(_r,t)||!ut.call(gr,t)&&(hr.test(t)?_r[t]=!0:(gr[t]=!0,0))){if(n===null)e.removeAttribute(t);else{switch(typeof n){case`undefined`:case`function`:case`symbol`:e.removeAttribute(t);return;case`boolean`:var r=t.toLowerCase().slice(0,5);if(r!==`data-`&&r!==`aria-`){e.removeAttribute(t);return}}e.setAttribute(t,n)}}}function br(e,t,n){if(n===null)e.removeAttribute(t);else{switch(typeof n){case`undefined`:case`function`:case`symbol`:case`boolean`:e.removeAttribute(t);return}e.setAttribute(t,n)}}function xr(e,t,n,r){if(r===null)e.removeAttribute(n);else{switch(typeof r){case`undefined`:case`function`:case`symbol`:case`boolean`:e.removeAttribute(n);return}e.setAttributeNS(t,n,r)}}function Sr(e){switch(typeof e){case`bigint`:case`boolean`:case`number`:case`string`:case`undefined`:case`object`:return e;default:return``}}function Cr(e){var t=e.type;return(e=e.nodeName)&&e.toLowerCase()===`input`&&(t===`checkbox`||t===`radio`)}function wr(e){if(!e._valueTracker){var t=Cr(e)?`checked`:`value`;e._valueTracker=function(e,t,n){var r=Object.getOwnPropertyDescriptor(e.constructor.prototype,t);if(!e.hasOwnProperty(t)&&r!==void 0&&typeof r.get==`function`&&typeof r.set==`function`){var i=r.get,a=r.set;return Object.defineProperty(e,t,{configurable:!0,get:function(){return i.call(this)},set:function(e){n=``+e,a.call(this,e)}}),Object.defineProperty(e,t,{enumerable:r.enumerable}),{getValue:function(){return n},setValue:function(e){n=``+e},stopTracking:function(){e._valueTracker=null,delete e[t]}}}}(e,t,``+e[t])}}function Tr(e){if(!e)return!1;var t=e._valueTracker;if(!t)return!0;var n=t.getValue(),r=``;return e&&(r=Cr(e)?e.checked?`true`:`false`:e.value),(e=r)!==n&&(t.setValue(e),!0)}var Er=/[\n"\\]/g;function ei(e){return e.replace(Er,function(e){return`\\`+e.charCodeAt(0).toString(16)+` `})}function ti(e,t,n,r,i,a,o,s){e.name=``,o!=null&&typeof o!=`function`&&typeof o!=`symbol`&&typeof o!=`boolean`?e.type=o:e.removeAttribute(`type`),t==null?o!==`submit`&&o!==`reset`||e.removeAttribute(`value`):o===`number`?(t===0&&e.value===``||e.value!=t)&&(e.value=``+Sr(t)):e.value!==``+Sr(t)&&(e.value=``+Sr(t)),t==null?n==null?r!=null&&e.removeAttribute(`value`):ri(e,Sr(n)):o===`number`&&e.value==t?ri(e,Sr(e.value)):ri(e,Sr(t)),i==null&&a!=null&&(e.defaultChecked=!!a),i!=null&&(e.checked=i&&typeof i!=`function`&&typeof i!=`symbol`),s!=null&&typeof s!=`function`&&typeof s!=`symbol`&&typeof s!=`boolean`?e.name=``+Sr(s):e.removeAttribute(`name`)}function ni(e,t,n,r,i,a,o,s){if(a!=null&&typeof a!=`function`&&typeof a!=`symbol`&&typeof a!=`boolean`&&(e.type=a),t!=null||n!=null){if(!(a!==`submit`&&a!==`reset`||t!=null)){wr(e);return}n=n==null?``:``+Sr(n),t=t==null?n:``+Sr(t),s||t===e.value||(e.value=t),e.defaultValue=t}r??=i,r=typeof r!=`function`&&typeof r!=`symbol`&&!!r,e.checked=s?e.checked:!!r,e.defaultChecked=!!r,o!=null&&typeof o!=`function`&&typeof o!=`symbol`&&typeof o!=`boolean`&&(e.name=o),wr(e)}function ri(e,t){e.defaultValue!==``+t&&(e.defaultValue=``+t)}function ii(e,t,n,r){if(e=e.options,t){t={};for(var i=0;i<n.length;i++)t[`$`+n[i]]=!0;for(n=0;n<e.length;n++)i=t.hasOwnProperty(`$`+e[n].value),e[n].selected!==i&&(e[n].selected=i),i&&r&&(e[n].defaultSelected=!0)}else{for(n=``+Sr(n),t=null,i=0;i<e.length;i++){if(e[i].value===n){e[i].selected=!0,r&&(e[i].defaultSelected=!0);return}t!==null||e[i].disabled||(t=e[i])}t!==null&&(t.selected=!0)}}function ai(e,t,n){t!=null&&((t=``+Sr(t))!==e.value&&(e.value=t),n==null)?e.defaultValue!==t&&(e.defaultValue=t):e.defaultValue=n==null?``:``+Sr(n)}function oi(e,t,n,r){if(t==null){if(r!=null){if(n!=null)throw Error(i(92));if(ge(r)){if(1<r.length)throw Error(i(93));r=r[0]}n=r}t=n??=``}n=Sr(t),e.defaultValue=n,(r=e.textContent)===n&&r!==``&&r!==null&&(e.value=r),wr(e)}function si(e,t){if(t){var n=e.firstChild;if(n&&n===e.lastChild&&n.nodeType===3){n.nodeValue=t;return}}e.textContent=t}var ci=new Set(`animationIterationCount aspectRatio borderImageOutset borderImageSlice borderImageWidth boxFlex boxFlexGroup boxOrdinalGroup columnCount columns flex flexGrow flexPositive flexShrink flexNegative flexOrder gridArea gridRow gridRowEnd gridRowSpan gridRowStart gridColumn gridColumnEnd gridColumnSpan gridColumnStart fontWeight lineClamp lineHeight opacity order orphans scale tabSize widows zIndex zoom fillOpacity floodOpacity stopOpacity strokeDasharray strokeDashoffset strokeMiterlimit strokeOpacity strokeWidth MozAnimationIterationCount MozBoxFlex MozBoxFlexGroup MozLineClamp msAnimationIterationCount msFlex msZoom msFlexGrow msFlexNegative msFlexOrder msFlexPositive msFlexShrink msGridColumn msGridColumnSpan msGridRow msGridRowSpan WebkitAnimationIterationCount WebkitBoxFlex WebKitBoxFlexGroup WebkitBoxOrdinalGroup WebkitColumnCount WebkitColumns WebkitFlex WebkitFlexGrow WebkitFlexPositive WebkitFlexShrink WebkitLineClamp`.split(` `));function li(e,t,n){var r=t.indexOf(`--`)===0;n==null||typeof n==`boolean`||n===``?r?e.setProperty(t,``):t===`float`?e.cssFloat=``:e[t]=``:r?e.setProperty(t,n):typeof n!=`number`||n===0||ci.has(t)?t===`float`?e.cssFloat=n:e[t]=(``+n).trim():e[t]=n+`px`}function ui(e,t,n){if(t!=null&&typeof t!=`object`)throw Error(i(62));if(e=e.style,n!=null){for(var r in n)!n.hasOwnProperty(r)||t!=null&&t.hasOwnProperty(r)||(r.indexOf(`--`)===0?e.setProperty(r,``):r===`float`?e.cssFloat=``:e[r]=``,P=!0);for(var a in t)r=t[a],t.hasOwnProperty(a)&&n[a]!==r&&(li(e,a,r),P=!0)}else for(var o in t)t.hasOwnProperty(o)&&li(e,o,t[o])}function di(e){if(e.indexOf(`-`)===-1)return!1;switch(e){case`annotation-xml`:case`color-profile`:case`font-face`:case`font-face-src`:case`font-face-uri`:case`font-face-format`:case`font-face-name`:case`missing-glyph`:return!1;default:return!0}}var fi=new Map([[`acceptCharset`,`accept-charset`],[`htmlFor`,`for`],[`httpEquiv`,`http-equiv`],[`crossOrigin`,`crossorigin`],[`accentHeight`,`accent-height`],[`alignmentBaseline`,`alignment-baseline`],[`arabicForm`,`arabic-form`],[`baselineShift`,`baseline-shift`],[`capHeight`,`cap-height`],[`clipPath`,`clip-path`],[`clipRule`,`clip-rule`],[`colorInterpolation`,`color-interpolation`],[`colorInterpolationFilters`,`color-interpolation-filters`],[`colorProfile`,`color-profile`],[`colorRendering`,`color-rendering`],[`dominantBaseline`,`dominant-baseline`],[`enableBackground`,`enable-background`],[`fillOpacity`,`fill-opacity`],[`fillRule`,`fill-rule`],[`floodColor`,`flood-color`],[`floodOpacity`,`flood-opacity`],[`fontFamily`,`font-family`],[`fontSize`,`font-size`],[`fontSizeAdjust`,`font-size-adjust`],[`fontStretch`,`font-stretch`],[`fontStyle`,`font-style`],[`fontVariant`,`font-variant`],[`fontWeight`,`font-weight`],[`glyphName`,`glyph-name`],[`glyphOrientationHorizontal`,`glyph-orientation-horizontal`],[`glyphOrientationVertical`,`glyph-orientation-vertical`],[`horizAdvX`,`horiz-adv-x`],[`horizOriginX`,`horiz-origin-x`],[`imageRendering`,`image-rendering`],[`letterSpacing`,`letter-spacing`],[`lightingColor`,`lighting-color`],[`markerEnd`,`marker-end`],[`markerMid`,`marker-mid`],[`markerStart`,`marker-start`],[`maskType`,`mask-type`],[`overlinePosition`,`overline-position`],[`overlineThickness`,`overline-thickness`],[`paintOrder`,`paint-order`],[`panose-1`,`panose-1`],[`pointerEvents`,`pointer-events`],[`renderingIntent`,`rendering-intent`],[`shapeRendering`,`shape-rendering`],[`stopColor`,`stop-color`],[`stopOpacity`,`stop-opacity`],[`strikethroughPosition`,`strikethrough-position`],[`strikethroughThickness`,`strikethrough-thickness`],[`strokeDasharray`,`stroke-dasharray`],[`strokeDashoffset`,`stroke-dashoffset`],[`strokeLinecap`,`stroke-linecap`],[`strokeLinejoin`,`stroke-linejoin`],[`strokeMiterlimit`,`stroke-miterlimit`],[`strokeOpacity`,`stroke-opacity`],[`strokeWidth`,`stroke-width`],[`textAnchor`,`text-anchor`],[`textDecoration`,`text-decoration`],[`textRendering`,`text-rendering`],[`transformOrigin`,`transform-origin`],[`underlinePosition`,`underline-position`],[`underlineThickness`,`underline-thickness`],[`unicodeBidi`,`unicode-bidi`],[`unicodeRange`,`unicode-range`],[`unitsPerEm`,`units-per-em`],[`vAlphabetic`,`v-alphabetic`],[`vHanging`,`v-hanging`],[`vIdeographic`,`v-ideographic`],[`vMathematical`,`v-mathematical`],[`vectorEffect`,`vector-effect`],[`vertAdvY`,`vert-adv-y`],[`vertOriginX`,`vert-origin-x`],[`vertOriginY`,`vert-origin-y`],[`wordSpacing`,`word-spacing`],[`writingMode`,`writing-mode`],[`xmlnsXlink`,`xmlns:xlink`],[`xHeight`,`x-height`]]),pi=/^[\u0000-\u001F ]*j[\r\n\t]*a[\r\n\t]*v[\r\n\t]*a[\r\n\t]*s[\r\n\t]*c[\r\n\t]*r[\r\n\t]*i[\r\n\t]*p[\r\n\t]*t[\r\n\t]*:/i;function mi(e){return pi.test(``+e)?`javascript:throw new Error('React has blocked a javascript: URL as a security precaution.')`:e}function hi(){}var gi=null;function _i(e){return(e=e.target||e.srcElement||window).correspondingUseElement&&(e=e.correspondingUseElement),e.nodeType===3?e.parentNode:e}var vi=null,yi=null;function bi(e){var t=or(e);if(t&&(e=t.stateNode)){var n=e[Cn]||null;switch(e=t.stateNode,t.type){case`input`:if(ti(e,n.value,n.defaultValue,n.defaultValue,n.checked,n.defaultChecked,n.type,n.name),t=n.name,n.type===`radio`&&t!=null){for(n=e;n.parentNode;)n=n.parentNode;for(n=n.querySelectorAll(`input[name="`+ei(``+t)+`"][type="radio"]`),t=0;t<n.length;t++){var r=n[t];if(r!==e&&r.form===e.form){var a=r[Cn]||null;if(!a)throw Error(i(90));ti(r,a.value,a.defaultValue,a.defaultValue,a.checked,a.defaultChecked,a.type,a.name)}}for(t=0;t<n.length;t++)(r=n[t]).form===e.form&&Tr(r)}break;case`textarea`:ai(e,n.value,n.defaultValue);break;case`select`:(t=n.value)!=null&&ii(e,!!n.multiple,t,!1)}}}var xi=!1;function Si(e,t,n){if(xi)return e(t,n);xi=!0;try{return e(t)}finally{if(xi=!1,(vi!==null||yi!==null)&&(w2(),vi&&(t=vi,e=yi,yi=vi=null,bi(t),e)))for(t=0;t<e.length;t++)bi(e[t])}}function Ci(e,t){var n=e.stateNode;if(n===null)return null;var r=n[Cn]||null;if(r===null)return null;switch(n=r[t],t){case`onClick`:case`onClickCapture`:case`onDoubleClick`:case`onDoubleClickCapture`:case`onMouseDown`:case`onMouseDownCapture`:case`onMouseMove`:case`onMouseMoveCapture`:case`onMouseUp`:case`onMouseUpCapture`:case`onMouseEnter`:(r=!r.disabled)||(e=e.type,r=e!==`button`&&e!==`input`&&e!==`select`&&e!==`textarea`),e=!r;break;default:e=!1}if(e)return null;if(n&&typeof n!=`function`)throw Error(i(231,t,typeof n));return n}var wi=typeof window<`u`&&window.document!==void 0&&window.document.createElement!==void 0,Ti=!1;if(wi)try{var Ei={};Object.defineProperty(Ei,"passive",{get:function(){Ti=!0}}),window.addEventListener(`test`,Ei,Ei),window.removeEventListener(`test`,Ei,Ei)}catch{Ti=!1}var ea=null,ta=null,na=null;function ra(){if(na)return na;var e,t=ta,n=t.length,r,i=`value`in ea?ea.value:ea.textContent,a=i.length;for(e=0;e<n&&t[e]===i[e];e++);var o=n-e;for(r=1;r<=o&&t[n-r]===i[a-r];r++);return na=i.slice(e,1<r?1-r:void 0)}function ia(e){var t=e.keyCode;return`charCode`in e?(e=e.charCode)===0&&t===13&&(e=13):e=t,e===10&&(e=13),32<=e||e===13?e:0}function aa(){return!0}function oa(){return!1}function sa(e){function t(t,n,r,i,a){for(var o in this._reactName=t,this._targetInst=r,this.type=n,this.nativeEvent=i,this.target=a,this.currentTarget=null,e)e.hasOwnProperty(o)&&(t=e[o],this[o]=t?t(i):i[o]);return this.isDefaultPrevented=(i.defaultPrevented==null?!1===i.returnValue:i.defaultPrevented)?aa:oa,this.isPropagationStopped=oa,this}return C(t.prototype,{preventDefault:function(){this.defaultPrevented=!0;var e=this.nativeEvent;e&&(e.preventDefault?e.preventDefault():typeof e.returnValue!=`unknown`&&(e.returnValue=!1),this.isDefaultPrevented=aa)},stopPropagation:function(){var e=this.nativeEvent;e&&(e.stopPropagation?e.stopPropagation():typeof e.cancelBubble!=`unknown`&&(e.cancelBubble=!0),this.isPropagationStopped=aa)},persist:function(){},isPersistent:aa}),t}var ca={eventPhase:0,bubbles:0,cancelable:0,timeStamp:function(e){return e.timeStamp||Date.now()},defaultPrevented:0,isTrusted:0},la=sa(ca),ua=C({},ca,{view:0,detail:0}),da=sa(ua),fa,pa,ma,ha=C({},ua,{screenX:0,screenY:0,clientX:0,clientY:0,pageX:0,pageY:0,ctrlKey:0,shiftKey:0,altKey:0,metaKey:0,getModifierState:to,button:0,buttons:0,relatedTarget:function(e){return e.relatedTarget===void 0?e.fromElement===e.srcElement?e.toElement:e.fromElement:e.relatedTarget},movementX:function(e){return`movementX`in e?e.movementX:(e!==ma&&(ma&&e.type===`mousemove`?(fa=e.screenX-ma.screenX,pa=e.screenY-ma.screenY):pa=fa=0,ma=e),fa)},movementY:function(e){return`movementY`in e?e.movementY:pa}}),ga=sa(ha),_a=sa(C({},ha,{dataTransfer:0})),va=sa(C({},ua,{relatedTarget:0})),ya=sa(C({},ca,{animationName:0,elapsedTime:0,pseudoElement:0})),ba=sa(C({},ca,{clipboardData:function(e){return`clipboardData`in e?e.clipboardData:window.clipboardData}})),xa=sa(C({},ca,{data:0})),Ca={Esc:`Escape`,Spacebar:` `,Left:`ArrowLeft`,Up:`ArrowUp`,Right:`ArrowRight`,Down:`ArrowDown`,Del:`Delete`,Win:`OS`,Menu:`ContextMenu`,Apps:`ContextMenu`,Scroll:`ScrollLock`,MozPrintableKey:`Unidentified`},Ta={8:`Backspace`,9:`Tab`,12:`Clear`,13:`Enter`,16:`Shift`,17:`Control`,18:`Alt`,19:`Pause`,20:`CapsLock`,27:`Escape`,32:` `,33:`PageUp`,34:`PageDown`,35:`End`,36:`Home`,37:`ArrowLeft`,38:`ArrowUp`,39:`ArrowRight`,40:`ArrowDown`,45:`Insert`,46:`Delete`,112:`F1`,113:`F2`,114:`F3`,115:`F4`,116:`F5`,117:`F6`,118:`F7`,119:`F8`,120:`F9`,121:`F10`,122:`F11`,123:`F12`,144:`NumLock`,145:`ScrollLock`,224:`Meta`},Ea={Alt:`altKey`,Control:`ctrlKey`,Meta:`metaKey`,Shift:`shiftKey`};function eo(e){var t=this.nativeEvent;return t.getModifierState?t.getModifierState(e):(e=Ea[e])?!!t[e]:!1}function to(){return eo}var no=sa(C({},ua,{key:function(e){if(e.key){var t=Ca[e.key]||e.key;if(t!==`Unidentified`)return t}return e.type===`keypress`?(e=ia(e))===13?`Enter`:String.fromCharCode(e):e.type===`keydown`||e.type===`keyup`?Ta[e.keyCode]||`Unidentified`:``},code:0,location:0,ctrlKey:0,shiftKey:0,altKey:0,metaKey:0,repeat:0,locale:0,getModifierState:to,charCode:function(e){return e.type===`keypress`?ia(e):0},keyCode:function(e){return e.type===`keydown`||e.type===`keyup`?e.keyCode:0},which:function(e){return e.type===`keypress`?ia(e):e.type===`keydown`||e.type===`keyup`?e.keyCode:0}})),ro=sa(C({},ha,{pointerId:0,width:0,height:0,pressure:0,tangentialPressure:0,tiltX:0,tiltY:0,twist:0,pointerType:0,isPrimary:0})),io=sa(C({},ca,{submitter:0})),ao=sa(C({},ua,{touches:0,targetTouches:0,changedTouches:0,altKey:0,metaKey:0,ctrlKey:0,shiftKey:0,getModifierState:to})),oo=sa(C({},ca,{propertyName:0,elapsedTime:0,pseudoElement:0})),F=sa(C({},ha,{deltaX:function(e){return`deltaX`in e?e.deltaX:`wheelDeltaX`in e?-e.wheelDeltaX:0},deltaY:function(e){return`deltaY`in e?e.deltaY:`wheelDeltaY`in e?-e.wheelDeltaY:`wheelDelta`in e?-e.wheelDelta:0},deltaZ:0,deltaMode:0})),so=sa(C({},ca,{newState:0,oldState:0,source:0})),co=[9,13,27,32],lo=wi&&`CompositionEvent`in window,uo=null;wi&&`documentMode`in document&&(uo=document.documentMode);var fo=wi&&`TextEvent`in window&&!uo,po=wi&&(!lo||uo&&8<uo&&11>=uo),mo=` `,ho=!1;function go(e,t){switch(e){case`keyup`:return co.indexOf(t.keyCode)!==-1;case`keydown`:return t.keyCode!==229;case`keypress`:case`mousedown`:case`focusout`:return!0;default:return!1}}function _o(e){return typeof(e=e.detail)==`object`&&`data`in e?e.data:null}var vo=!1,yo={color:!0,date:!0,datetime:!0,"datetime-local":!0,email:!0,month:!0,number:!0,password:!0,range:!0,search:!0,tel:!0,text:!0,time:!0,url:!0,week:!0};function bo(e){var t=e&&e.nodeName&&e.nodeName.toLowerCase();return t===`input`?!!yo[e.type]:t===`textarea`}function xo(e,t,n,r){vi?yi?yi.push(r):yi=[r]:vi=r,t=t6(t,`onChange`),0<t.length&&(n=new la(`onChange`,`change`,null,n,r),e.push({event:n,listeners:t}))}var So=null,Co=null;function wo(e){x3(e,0)}function To(e){if(Tr(sr(e)))return e}function Eo(e,t){if(e===`change`)return t}var es=!1;if(wi){var ts;if(wi){var ns=`oninput`in document;if(!ns){var rs=document.createElement(`div`);rs.setAttribute(`oninput`,`return;`),ns=typeof rs.oninput==`function`}ts=ns}else ts=!1;es=ts&&(!document.documentMode||9<document.documentMode)}function I(){So&&(So.detachEvent(`onpropertychange`,is),Co=So=null)}function is(e){if(e.propertyName===`value`&&To(Co)){var t=[];xo(t,Co,e,_i(e)),Si(wo,t)}}function as(e,t,n){e===`focusin`?(I(),So=t,Co=n,So.attachEvent(`onpropertychange`,is)):e===`focusout`&&I()}function os(e){if(e===`selectionchange`||e===`keyup`||e===`keydown`)return To(Co)}function ss(e,t){if(e===`click`)return To(t)}function cs(e,t){if(e===`input`||e===`change`)return To(t)}var ls=typeof Object.is==`function`?Object.is:function(e,t){return e===t&&(e!==0||1/e==1/t)||e!==e&&t!==t};function us(e,t){if(ls(e,t))return!0;if(typeof e!=`object`||!e||typeof t!=`object`||!t)return!1;var n=Object.keys(e),r=Object.keys(t);if(n.length!==r.length)return!1;for(r=0;r<n.length;r++){var i=n[r];if(!ut.call(t,i)||!ls(e[i],t[i]))return!1}return!0}function ds(e){if((e||=typeof document<`u`?document:void 0)===void 0)return null;try{return e.activeElement||e.body}catch{return e.body}}function fs(e){for(;e&&e.firstChild;)e=e.firstChild;return e}function ps(e,t){var n=fs(e);e=0;for(var r;n;){if(n.nodeType===3){if(r=e+n.textContent.length,e<=t&&r>=t)return{node:n,offset:t-e};e=r}e:{for(;n;){if(n.nextSibling){n=n.nextSibling;break e}n=n.parentNode}n=void 0}n=fs(n)}}function ms(e,t){return e&&t?e===t?!0:e&&e.nodeType===3?!1:t&&t.nodeType===3?ms(e,t.parentNode):`contains`in e?e.contains(t):e.compareDocumentPosition?!!(e.compareDocumentPosition(t)&16):!1:!1}function hs(e){e=e!=null&&e.ownerDocument!=null&&e.ownerDocument.defaultView!=null?e.ownerDocument.defaultView:window;for(var t=ds(e.document);t instanceof e.HTMLIFrameElement;){try{var n=typeof t.contentWindow.location.href==`string`}catch{n=!1}if(n)e=t.contentWindow;else break;t=ds(e.document)}return t}function gs(e){var t=e&&e.nodeName&&e.nodeName.toLowerCase();return t&&(t===`input`&&(e.type===`text`||e.type===`search`||e.type===`tel`||e.type===`url`||e.type===`password`)||t===`textarea`||e.contentEditable===`true`)}var _s=wi&&`documentMode`in document&&11>=document.documentMode,vs=null,ys=null,bs=null,xs=!1;function Ss(e,t,n){var r=n.window===n?n.document:n.nodeType===9?n:n.ownerDocument;xs||vs==null||vs!==ds(r)||(r=vs,`selectionStart`in r&&gs(r)?r={start:r.selectionStart,end:r.selectionEnd}:(r=(r.ownerDocument&&r.ownerDocument.defaultView||window).getSelection(),r={anchorNode:r.anchorNode,anchorOffset:r.anchorOffset,focusNode:r.focusNode,focusOffset:r.focusOffset}),bs&&us(bs,r)||(bs=r,r=t6(ys,`onSelect`),0<r.length&&(t=new la(`onSelect`,`select`,null,t,n),e.push({event:t,listeners:r}),t.target=vs)))}function Cs(e,t){var n={};return n[e.toLowerCase()]=t.toLowerCase(),n[`Webkit`+e]=`webkit`+t,n[`Moz`+e]=`moz`+t,n}var ws={animationend:Cs(`Animation`,`AnimationEnd`),animationiteration:Cs(`Animation`,`AnimationIteration`),animationstart:Cs(`Animation`,`AnimationStart`),transitionrun:Cs(`Transition`,`TransitionRun`),transitionstart:Cs(`Transition`,`TransitionStart`),transitioncancel:Cs(`Transition`,`TransitionCancel`),transitionend:Cs(`Transition`,`TransitionEnd`)},Ts={},Es={};wi&&(Es=document.createElement(`div`).style,`AnimationEvent`in window||(delete ws.animationend.animation,delete ws.animationiteration.animation,delete ws.animationstart.animation),`TransitionEvent`in window||delete ws.transitionend.transition);function ec(e){if(Ts[e])return Ts[e];if(!ws[e])return e;var t=ws[e],n;for(n in t)if(t.hasOwnProperty(n)&&n in Es)return Ts[e]=t[n];return e}var tc=ec(`animationend`),nc=ec(`animationiteration`),rc=ec(`animationstart`),ic=ec(`transitionrun`),ac=ec(`transitionstart`),oc=ec(`transitioncancel`),sc=ec(`transitionend`),cc=new Map,lc=`abort auxClick beforeToggle cancel canPlay canPlayThrough click close contextMenu copy cut drag dragEnd dragEnter dragExit dragLeave dragOver dragStart drop durationChange emptied encrypted ended error fullscreenChange fullscreenError gotPointerCapture input invalid keyDown keyPress keyUp load loadedData loadedMetadata loadStart lostPointerCapture mouseDown mouseMove mouseOut mouseOver mouseUp paste pause play playing pointerCancel pointerDown pointerMove pointerOut pointerOver pointerUp progress rateChange reset resize seeked seeking stalled submit suspend timeUpdate touchCancel touchEnd touchStart volumeChange scroll toggle touchMove waiting wheel`.split(` `);lc.push(`scrollEnd`);function uc(e,t){cc.set(e,t),pr(t,[e])}var dc=0;function fc(e,t){if(e.name!=null&&e.name!==`auto`)return e.name;if(t.autoName!==null)return t.autoName;e=a2.identifierPrefix;var n=dc++;return e=`_`+e+`t_`+n.toString(32)+`_`,t.autoName=e}function pc(e){if(e==null||typeof e==`string`)return e;var t=null,n=p2;if(n!==null)for(var r=0;r<n.length;r++){var i=e[n[r]];if(i!=null){if(i===`none`)return`none`;t=t==null?i:t+(` `+i)}}return t??e.default}function mc(e,t){return e=pc(e),(t=pc(t))==null?e===`auto`?null:e:t===`auto`?null:t}var hc=typeof reportError==`function`?reportError:function(e){if(typeof window==`object`&&typeof window.ErrorEvent==`function`){var t=new window.ErrorEvent(`error`,{bubbles:!0,cancelable:!0,message:typeof e==`object`&&e&&typeof e.message==`string`?String(e.message):String(e),error:e});if(!window.dispatchEvent(t))return}else if(typeof process==`object`&&typeof process.emit==`function`){process.emit(`uncaughtException`,e);return}console.error(e)},gc=[],_c=0,vc=0;function yc(){for(var e=_c,t=vc=_c=0;t<e;){var n=gc[t];gc[t++]=null;var r=gc[t];gc[t++]=null;var i=gc[t];gc[t++]=null;var a=gc[t];if(gc[t++]=null,r!==null&&i!==null){var o=r.pending;o===null?i.next=i:(i.next=o.next,o.next=i),r.pending=i}a!==0&&Cc(n,i,a)}}function bc(e,t,n,r){gc[_c++]=e,gc[_c++]=t,gc[_c++]=n,gc[_c++]=r,vc|=r,e.lanes|=r,(e=e.alternate)!==null&&(e.lanes|=r)}function xc(e,t,n,r){return bc(e,t,n,r),wc(e)}function Sc(e,t){return bc(e,null,null,t),wc(e)}function Cc(e,t,n){e.lanes|=n;var r=e.alternate;r!==null&&(r.lanes|=n);for(var i=!1,a=e.return;a!==null;)a.childLanes|=n,(r=a.alternate)!==null&&(r.childLanes|=n),a.tag===22&&((e=a.stateNode)===null||e._visibility&1||(i=!0)),e=a,a=a.return;return e.tag===3?(a=e.stateNode,i&&t!==null&&(i=31-en(n),e=a.hiddenUpdates,(r=e[i])===null?e[i]=[t]:r.push(t),t.lane=n|536870912),a):null}function wc(e){if(50<m2)throw m2=0,h2=null,Error(i(185));for(var t=e.return;t!==null;)e=t,t=e.return;return e.tag===3?e.stateNode:null}var Tc={};function Ec(e,t,n,r){this.tag=e,this.key=n,this.sibling=this.child=this.return=this.stateNode=this.type=this.elementType=null,this.index=0,this.refCleanup=this.ref=null,this.pendingProps=t,this.dependencies=this.memoizedState=this.updateQueue=this.memoizedProps=null,this.mode=r,this.subtreeFlags=this.flags=0,this.deletions=null,this.childLanes=this.lanes=0,this.alternate=null}function el(e,t,n,r){return new Ec(e,t,n,r)}function tl(e){return!(!(e=e.prototype)||!e.isReactComponent)}function nl(e,t){var n=e.alternate;return n===null?(n=el(e.tag,t,e.key,e.mode),n.elementType=e.elementType,n.type=e.type,n.stateNode=e.stateNode,n.alternate=e,e.alternate=n):(n.pendingProps=t,n.type=e.type,n.flags=0,n.subtreeFlags=0,n.deletions=null),n.flags=e.flags&0x47f00000,n.childLanes=e.childLanes,n.lanes=e.lanes,n.child=e.child,n.memoizedProps=e.memoizedProps,n.memoizedState=e.memoizedState,n.updateQueue=e.updateQueue,t=e.dependencies,n.dependencies=t===null?null:{lanes:t.lanes,firstContext:t.firstContext},n.sibling=e.sibling,n.index=e.index,n.ref=e.ref,n.refCleanup=e.refCleanup,n}function rl(e,t){e.flags&=0x47f00002;var n=e.alternate;return n===null?(e.childLanes=0,e.lanes=t,e.child=null,e.subtreeFlags=0,e.memoizedProps=null,e.memoizedState=null,e.updateQueue=null,e.dependencies=null,e.stateNode=null):(e.childLanes=n.childLanes,e.lanes=n.lanes,e.child=n.child,e.subtreeFlags=0,e.deletions=null,e.memoizedProps=n.memoizedProps,e.memoizedState=n.memoizedState,e.updateQueue=n.updateQueue,e.type=n.type,t=n.dependencies,e.dependencies=t===null?null:{lanes:t.lanes,firstContext:t.firstContext}),e}function il(e,t,n,r,a,o){var s=0;if(typeof(r=e)==`function`)tl(r)&&(s=1);else if(typeof r==`string`)s=function(e,t,n){if(n===1||t.itemProp!=null)return!1;switch(e){case`meta`:case`title`:return!0;case`style`:if(typeof t.precedence!=`string`||typeof t.href!=`string`||t.href===``)break;return!0;case`link`:if(typeof t.rel!=`string`||typeof t.href!=`string`||t.href===``||t.onLoad||t.onError)break;return t.rel!==`stylesheet`||(e=t.disabled,typeof t.precedence==`string`&&e==null);case`script`:if(t.async&&typeof t.async!=`function`&&typeof t.async!=`symbol`&&!t.onLoad&&!t.onError&&t.src&&typeof t.src==`string`)return!0}return!1}(e,n,M.current)?26:e===`html`||e===`head`||e===`body`?27:5;else e:switch(r){case se:return e=el(31,n,t,a),e.elementType=se,e.lanes=o,e;case D:return al(n.children,a,o,t);case ee:s=8,a|=24;break;case O:return e=el(12,n,t,a|2),e.elementType=O,e.lanes=o,e;case re:return e=el(13,n,t,a),e.elementType=re,e.lanes=o,e;case ie:return e=el(19,n,t,a),e.elementType=ie,e.lanes=o,e;case ce:case ue:return e=a|32,e=el(30,n,t,e),e.elementType=ue,e.lanes=o,e.stateNode={autoName:null,paired:null,clones:null,ref:null},e;default:if(typeof r==`object`&&r)switch(r.$$typeof){case ne:s=10;break e;case te:s=9;break e;case k:s=11;break e;case ae:s=14;break e;case oe:s=16,r=null;break e}s=29,n=Error(i(130,e===null?`null`:typeof e,``)),r=null}return t=el(s,n,t,a),t.elementType=e,t.type=r,t.lanes=o,t}function al(e,t,n,r){return e=el(7,e,r,t),e.lanes=n,e}function ol(e,t,n){return e=el(6,e,null,t),e.lanes=n,e}function sl(e){var t=el(18,null,null,0);return t.stateNode=e,t}function cl(e,t,n){return t=el(4,e.children===null?[]:e.children,e.key,t),t.lanes=n,t.stateNode={containerInfo:e.containerInfo,pendingChildren:null,implementation:e.implementation},t}var ll=new WeakMap;function ul(e,t){if(typeof e==`object`&&e){var n=ll.get(e);return n===void 0?(t={value:e,source:t,stack:lt(t)},ll.set(e,t),t):n}return{value:e,source:t,stack:lt(t)}}var dl=[],fl=0,pl=null,ml=0,hl=[],gl=0,_l=null,vl=1,yl=``;function bl(e,t){dl[fl++]=ml,dl[fl++]=pl,pl=e,ml=t}function xl(e,t,n){hl[gl++]=vl,hl[gl++]=yl,hl[gl++]=_l,_l=e;var r=vl;e=yl;var i=32-en(r)-1;r&=~(1<<i),n+=1;var a=32-en(t)+i;if(30<a){var o=i-i%5;a=(r&(1<<o)-1).toString(32),r>>=o,i-=o,vl=1<<32-en(t)+i|n<<i|r,yl=a+e}else vl=1<<a|n<<i|r,yl=e}function Sl(e){e.return!==null&&(bl(e,1),xl(e,1,0))}function Cl(e){for(;e===pl;)pl=dl[--fl],dl[fl]=null,ml=dl[--fl],dl[fl]=null;for(;e===_l;)_l=hl[--gl],hl[gl]=null,yl=hl[--gl],hl[gl]=null,vl=hl[--gl],hl[gl]=null}function wl(e,t){hl[gl++]=vl,hl[gl++]=yl,hl[gl++]=_l,vl=t.id,yl=t.overflow,_l=e}var Tl=null,El=null,L=!1,eu=null,tu=!1,nu=Error(i(519));function ru(e){throw lu(ul(Error(i(418,1<arguments.length&&arguments[1]!==void 0&&arguments[1]?`text`:`HTML`,``)),e)),nu}function iu(e){var t=e.stateNode,n=e.type,r=e.memoizedProps;switch(t[Sn]=e,t[Cn]=r,n){case`dialog`:Q(`cancel`,t),Q(`close`,t);break;case`iframe`:case`object`:case`embed`:Q(`load`,t);break;case`video`:case`audio`:for(n=0;n<y3.length;n++)Q(y3[n],t);break;case`source`:Q(`error`,t);break;case`img`:case`image`:case`link`:Q(`error`,t),Q(`load`,t);break;case`details`:Q(`toggle`,t);break;case`input`:Q(`invalid`,t),ni(t,r.value,r.defaultValue,r.checked,r.defaultChecked,r.type,r.name,!0);break;case`select`:Q(`invalid`,t);break;case`textarea`:Q(`invalid`,t),oi(t,r.value,r.defaultValue,r.children)}typeof(n=r.children)!=`string`&&typeof n!=`number`&&typeof n!=`bigint`||t.textContent===``+n||!0===r.suppressHydrationWarning||s6(t.textContent,n)?(r.popover!=null&&(Q(`beforetoggle`,t),Q(`toggle`,t)),r.onScroll!=null&&Q(`scroll`,t),r.onScrollEnd!=null&&Q(`scrollend`,t),r.onClick!=null&&(t.onclick=hi),t=!0):t=!1,t||ru(e,!0)}function au(e){for(Tl=e.return;Tl;)switch(Tl.tag){case 5:case 31:case 13:tu=!1;return;case 27:case 3:tu=!0;return;default:Tl=Tl.return}}function ou(e){if(e!==Tl)return!1;if(!L)return au(e),L=!0,!1;var t=e.tag,n;if((n=t!==3&&t!==27)&&((n=t===5)&&(n=e.type,n=n===`form`||n===`button`||y6(e.type,e.memoizedProps)),n=!n),n&&El&&ru(e),au(e),t===13){if(e=e.memoizedState,!(e=e===null?null:e.dehydrated))throw Error(i(317));El=p8(e)}else if(t===31){if(e=e.memoizedState,!(e=e===null?null:e.dehydrated))throw Error(i(317));El=p8(e)}else t===27?(t=El,eb(e.type)?(e=f8,f8=null,El=e):El=t):El=Tl?d8(e.stateNode.nextSibling):null;return!0}function su(){El=Tl=null,L=!1}function cu(){var e=eu;return e!==null&&(wy===null?wy=e:wy.push.apply(wy,e),eu=null),e}function lu(e){eu===null?eu=[e]:eu.push(e)}var uu=be(null),du=null,fu=null;function pu(e,t,n){Se(uu,t._currentValue),t._currentValue=n}function mu(e){e._currentValue=uu.current,xe(uu)}function hu(e,t,n){for(;e!==null;){var r=e.alternate;if((e.childLanes&t)===t?r!==null&&(r.childLanes&t)!==t&&(r.childLanes|=t):(e.childLanes|=t,r!==null&&(r.childLanes|=t)),e===n)break;e=e.return}}function gu(e,t,n,r){var a=e.child;for(a!==null&&(a.return=e);a!==null;){var o=a.dependencies;if(o!==null){var s=a.child;o=o.firstContext;e:for(;o!==null;){var c=o;o=a;for(var l=0;l<t.length;l++)if(c.context===t[l]){o.lanes|=n,(c=o.alternate)!==null&&(c.lanes|=n),hu(o.return,n,e),r||(s=null);break e}o=c.next}}else if(a.tag===18){if((s=a.return)===null)throw Error(i(341));s.lanes|=n,(o=s.alternate)!==null&&(o.lanes|=n),hu(s,n,e),s=null}else a.tag===13&&a.memoizedState!==null&&a.memoizedState.dehydrated===null?(a.lanes|=n,(s=a.alternate)!==null&&(s.lanes|=n),hu(a.return,n,e),s=a.child,s=s===null?null:s.sibling):s=a.child;if(s!==null)s.return=a;else for(s=a;s!==null;){if(s===e){s=null;break}if((a=s.sibling)!==null){a.return=s.return,s=a;break}s=s.return}a=s}}function _u(e,t,n,r){e=null;for(var a=t,o=!1;a!==null;){if(!o){if(a.flags&524288)o=!0;else if(a.flags&262144)break}if(a.tag===10){var s=a.alternate;if(s===null)throw Error(i(387));if((s=s.memoizedProps)!==null){var c=a.type;ls(a.pendingProps.value,s.value)||(e===null?e=[c]:e.push(c))}}else if(a===Te.current){if((s=a.alternate)===null)throw Error(i(387));s.memoizedState.memoizedState!==a.memoizedState.memoizedState&&(e===null?e=[Cx]:e.push(Cx))}a=a.return}return e!==null&&gu(t,e,n,r),t.flags|=262144,e!==null}function vu(e){for(e=e.firstContext;e!==null;){if(!ls(e.context._currentValue,e.memoizedValue))return!0;e=e.next}return!1}function yu(e){du=e,fu=null,(e=e.dependencies)!==null&&(e.firstContext=null)}function bu(e){return Su(du,e)}function xu(e,t){return du===null&&yu(e),Su(e,t)}function Su(e,t){var n=t._currentValue;if(t={context:t,memoizedValue:n,next:null},fu===null){if(e===null)throw Error(i(308));fu=t,e.dependencies={lanes:0,firstContext:t},e.flags|=524288}else fu=fu.next=t;return n}var Cu=typeof AbortController<`u`?AbortController:function(){var e=[],t=this.signal={aborted:!1,addEventListener:function(t,n){e.push(n)}};this.abort=function(){t.aborted=!0,e.forEach(function(e){return e()})}},wu=t.unstable_scheduleCallback,Tu=t.unstable_NormalPriority,Eu={$$typeof:ne,Consumer:null,Provider:null,_currentValue:null,_currentValue2:null,_threadCount:0};function ed(){return{controller:new Cu,data:new Map,refCount:0}}function td(e){e.refCount--,e.refCount===0&&wu(Tu,function(){e.controller.abort()})}function nd(e,t){if(e.pendingLanes&4194048){var n=e.transitionTypes;for(n===null&&(n=e.transitionTypes=[]),e=0;e<t.length;e++){var r=t[e];n.indexOf(r)===-1&&n.push(r)}}}var rd=null,id=null,ad=0,od=0,sd=null;function cd(){if(--ad===0&&(rd=null,id!==null)){sd!==null&&(sd.status=`fulfilled`);var e=id;id=null,od=0,sd=null;for(var t=0;t<e.length;t++)(0,e[t])()}}function ld(e,t){var n=[],r={status:`pending`,value:null,reason:null,then:function(e){n.push(e)}};return e.then(function(){r.status=`fulfilled`,r.value=t;for(var e=0;e<n.length;e++)(0,n[e])(t)},function(e){for(r.status=`rejected`,r.reason=e,e=0;e<n.length;e++)(0,n[e])(void 0)}),r}var ud=A.S;A.S=function(e,t){if(e2=ht(),typeof t==`object`&&t&&typeof t.then==`function`&&function(e,t){if(id===null){var n=id=[];ad=0,od=h3(),sd={status:`pending`,value:void 0,then:function(e){n.push(e)}}}return ad++,t.then(cd,cd),t}(e,t),rd!==null)for(var n=n3;n!==null;)nd(n,rd),n=n.next;if((n=e.types)!==null){for(var r=n3;r!==null;)nd(r,n),r=r.next;if(od!==0){(r=rd)===null&&(r=rd=[]);for(var i=0;i<n.length;i++){var a=n[i];r.indexOf(a)===-1&&r.push(a)}}}ud!==null&&ud(e,t)};var dd=be(null);function fd(){var e=dd.current;return e===null?J.pooledCache:e}function pd(e,t){t===null?Se(dd,dd.current):Se(dd,t.pool)}function md(){var e=fd();return e===null?null:{parent:Eu._currentValue,pool:e}}var hd=Error(i(460)),gd=Error(i(474)),_d=Error(i(542)),vd={then:function(){}};function yd(e){return(e=e.status)===`fulfilled`||e===`rejected`}function bd(e,t,n){switch((n=e[n])===void 0?e.push(t):n!==t&&(t.then(hi,hi),t=n),t.status){case`fulfilled`:return t.value;case`rejected`:throw e=t.reason,Cd(e),e===void 0&&!(`reason`in t)?Error(i(600)):e;default:if(typeof t.status==`string`)t.then(hi,hi);else{if((e=J)!==null&&100<e.shellSuspendCounter)throw Error(i(482));e=t,e.status=`pending`,e.then(function(e){if(t.status===`pending`){var n=t;n.status=`fulfilled`,n.value=e}},function(e){if(t.status===`pending`){var n=t;n.status=`rejected`,n.reason=e}})}switch(t.status){case`fulfilled`:return t.value;case`rejected`:throw e=t.reason,Cd(e),e}throw Sd=t,hd}}function xd(e){try{return(0,e._init)(e._payload)}catch(e){throw typeof e==`object`&&e&&typeof e.then==`function`?(Sd=e,hd):e}}var Sd=null;function R(){if(Sd===null)throw Error(i(459));var e=Sd;return Sd=null,e}function Cd(e){if(e===hd||e===_d)throw Error(i(483))}var wd=null,Td=0;function Ed(e){var t=Td;return Td+=1,wd===null&&(wd=[]),bd(wd,e,t)}function ef(e,t){t=t.props.ref,e.ref=t===void 0?null:t}function tf(e,t){throw t.$$typeof===w?Error(i(525)):(e=Object.prototype.toString.call(t),Error(i(31,e===`[object Object]`?`object with keys {`+Object.keys(t).join(`, `)+`}`:e)))}function nf(e){function t(t,n){if(e){var r=t.deletions;r===null?(t.deletions=[n],t.flags|=16):r.push(n)}}function n(n,r){if(!e)return null;for(;r!==null;)t(n,r),r=r.sibling;return null}function r(e){for(var t=new Map;e!==null;)e.key===null?t.set(e.index,e):t.set(e.key,e),e=e.sibling;return t}function a(e,t){return e=nl(e,t),e.index=0,e.sibling=null,e}function o(t,n,r){return t.index=r,e?(r=t.alternate)===null?(t.flags|=0x8000002,n):(r=r.index)<n?(t.flags|=2,n):r:(t.flags|=1048576,n)}function s(t){return e&&t.alternate===null&&(t.flags|=0x8000002),t}function c(e,t,n,r){return t=t===null||t.tag!==6?ol(n,e.mode,r):a(t,n),t.return=e,t}function l(e,t,n,r){var i=n.type;return i===D?(e=d(e,t,n.props.children,r,n.key),ef(e,n),e):(t=t!==null&&(t.elementType===i||typeof i==`object`&&i&&i.$$typeof===oe&&xd(i)===t.type)?a(t,n.props):il(n.type,n.key,n.props,null,e.mode,r),ef(t,n),t.return=e,t)}function u(e,t,n,r){return t=t===null||t.tag!==4||t.stateNode.containerInfo!==n.containerInfo||t.stateNode.implementation!==n.implementation?cl(n,e.mode,r):a(t,n.children||[]),t.return=e,t}function d(e,t,n,r,i){return t=t===null||t.tag!==7?al(n,e.mode,r,i):a(t,n),t.return=e,t}function f(e,t,n){if(typeof t==`string`&&t!==``||typeof t==`number`||typeof t==`bigint`)return t=ol(``+t,e.mode,n),t.return=e,t;if(typeof t==`object`&&t){switch(t.$$typeof){case T:return n=il(t.type,t.key,t.props,null,e.mode,n),ef(n,t),n.return=e,n;case E:return t=cl(t,e.mode,n),t.return=e,t;case oe:return t=xd(t),f(e,t,n)}if(ge(t)||pe(t))return t=al(t,e.mode,n,null),t.return=e,t;if(typeof t.then==`function`)return f(e,Ed(t),n);if(t.$$typeof===ne)return f(e,xu(e,t),n);tf(e,t)}return null}function p(e,t,n,r){var i=t===null?null:t.key;if(typeof n==`string`&&n!==``||typeof n==`number`||typeof n==`bigint`)return i===null?c(e,t,``+n,r):null;if(typeof n==`object`&&n){switch(n.$$typeof){case T:return n.key===i?l(e,t,n,r):null;case E:return n.key===i?u(e,t,n,r):null;case oe:return n=xd(n),p(e,t,n,r)}if(ge(n)||pe(n))return i===null?d(e,t,n,r,null):null;if(typeof n.then==`function`)return p(e,t,Ed(n),r);if(n.$$typeof===ne)return p(e,t,xu(e,n),r);tf(e,n)}return null}function m(e,t,n,r,i){if(typeof r==`string`&&r!==``||typeof r==`number`||typeof r==`bigint`)return e=e.get(n)||null,c(t,e,``+r,i);if(typeof r==`object`&&r){switch(r.$$typeof){case T:return e=e.get(r.key===null?n:r.key)||null,l(t,e,r,i);case E:return e=e.get(r.key===null?n:r.key)||null,u(t,e,r,i);case oe:return r=xd(r),m(e,t,n,r,i)}if(ge(r)||pe(r))return e=e.get(n)||null,d(t,e,r,i,null);if(typeof r.then==`function`)return m(e,t,n,Ed(r),i);if(r.$$typeof===ne)return m(e,t,n,xu(t,r),i);tf(t,r)}return null}function h(c,l,u,d){if(typeof u==`object`&&u&&u.type===D&&u.key===null&&u.props.ref===void 0&&(u=u.props.children),typeof u==`object`&&u){switch(u.$$typeof){case T:e:{for(var g=u.key;l!==null;){if(l.key===g){if((g=u.type)===D){if(l.tag===7){n(c,l.sibling),d=a(l,u.props.children),ef(d,u),d.return=c,c=d;break e}}else if(l.elementType===g||typeof g==`object`&&g&&g.$$typeof===oe&&xd(g)===l.type){n(c,l.sibling),d=a(l,u.props),ef(d,u),d.return=c,c=d;break e}n(c,l);break}t(c,l),l=l.sibling}d=u.type===D?al(u.props.children,c.mode,d,u.key):il(u.type,u.key,u.props,null,c.mode,d),ef(d,u),d.return=c,c=d}return s(c);case E:e:{for(g=u.key;l!==null;){if(l.key===g){if(l.tag===4&&l.stateNode.containerInfo===u.containerInfo&&l.stateNode.implementation===u.implementation){n(c,l.sibling),d=a(l,u.children||[]),d.return=c,c=d;break e}n(c,l);break}t(c,l),l=l.sibling}d=cl(u,c.mode,d),d.return=c,c=d}return s(c);case oe:return u=xd(u),h(c,l,u,d)}if(ge(u))return function(i,a,s,c){for(var l=null,u=null,d=a,h=a=0,g=null;d!==null&&h<s.length;h++){d.index>h?(g=d,d=null):g=d.sibling;var _=p(i,d,s[h],c);if(_===null){d===null&&(d=g);break}e&&d&&_.alternate===null&&t(i,d),a=o(_,a,h),u===null?l=_:u.sibling=_,u=_,d=g}if(h===s.length)return n(i,d),L&&bl(i,h),l;if(d===null){for(;h<s.length;h++)(d=f(i,s[h],c))!==null&&(a=o(d,a,h),u===null?l=d:u.sibling=d,u=d);return L&&bl(i,h),l}for(d=r(d);h<s.length;h++)(g=m(d,i,h,s[h],c))!==null&&(e&&(_=g.alternate)!==null&&d.delete(_.key===null?h:_.key),a=o(g,a,h),u===null?l=g:u.sibling=g,u=g);return e&&d.forEach(function(e){return t(i,e)}),L&&bl(i,h),l}(c,l,u,d);if(pe(u)){if(typeof(g=pe(u))!=`function`)throw Error(i(150));return u=g.call(u),function(a,s,c,l){if(c==null)throw Error(i(151));for(var u=null,d=null,h=s,g=s=0,_=null,v=c.next();h!==null&&!v.done;g++,v=c.next()){h.index>g?(_=h,h=null):_=h.sibling;var y=p(a,h,v.value,l);if(y===null){h===null&&(h=_);break}e&&h&&y.alternate===null&&t(a,h),s=o(y,s,g),d===null?u=y:d.sibling=y,d=y,h=_}if(v.done)return n(a,h),L&&bl(a,g),u;if(h===null){for(;!v.done;g++,v=c.next())(v=f(a,v.value,l))!==null&&(s=o(v,s,g),d===null?u=v:d.sibling=v,d=v);return L&&bl(a,g),u}for(h=r(h);!v.done;g++,v=c.next())(v=m(h,a,g,v.value,l))!==null&&(e&&(_=v.alternate)!==null&&h.delete(_.key===null?g:_.key),s=o(v,s,g),d===null?u=v:d.sibling=v,d=v);return e&&h.forEach(function(e){return t(a,e)}),L&&bl(a,g),u}(c,l,u,d)}if(typeof u.then==`function`)return h(c,l,Ed(u),d);if(u.$$typeof===ne)return h(c,l,xu(c,u),d);tf(c,u)}return typeof u==`string`&&u!==``||typeof u==`number`||typeof u==`bigint`?(u=``+u,l!==null&&l.tag===6?(n(c,l.sibling),d=a(l,u)):(n(c,l),d=ol(u,c.mode,d)),d.return=c,c=d,s(c)):n(c,l)}return function(e,t,n,r){try{Td=0;var i=h(e,t,n,r);return wd=null,i}catch(t){if(t===hd||t===_d)throw t;var a=el(29,t,null,e.mode);return a.lanes=r,a.return=e,a}}}var rf=nf(!0),af=nf(!1),of=!1;function sf(e){e.updateQueue={baseState:e.memoizedState,firstBaseUpdate:null,lastBaseUpdate:null,shared:{pending:null,lanes:0,hiddenCallbacks:null},callbacks:null}}function cf(e,t){e=e.updateQueue,t.updateQueue===e&&(t.updateQueue={baseState:e.baseState,firstBaseUpdate:e.firstBaseUpdate,lastBaseUpdate:e.lastBaseUpdate,shared:e.shared,callbacks:null})}function lf(e){return{lane:e,tag:0,payload:null,callback:null,next:null}}function uf(e,t,n){var r=e.updateQueue;if(r===null)return null;if(r=r.shared,q&2){var i=r.pending;return i===null?t.next=t:(t.next=i.next,i.next=t),r.pending=t,t=wc(e),Cc(e,null,n),t}return bc(e,r,t,n),wc(e)}function df(e,t,n){if((t=t.updateQueue)!==null&&(t=t.shared,n&4194048)){var r=t.lanes;r&=e.pendingLanes,n|=r,t.lanes=n,hn(e,n)}}function ff(e,t){var n=e.updateQueue,r=e.alternate;if(r!==null&&(r=r.updateQueue,n===r)){var i=null,a=null;if((n=n.firstBaseUpdate)!==null){do{var o={lane:n.lane,tag:n.tag,payload:n.payload,callback:null,next:null};a===null?i=a=o:a=a.next=o,n=n.next}while(n!==null);a===null?i=a=t:a=a.next=t}else i=a=t;n={baseState:r.baseState,firstBaseUpdate:i,lastBaseUpdate:a,shared:r.shared,callbacks:r.callbacks},e.updateQueue=n}else(e=n.lastBaseUpdate)===null?n.firstBaseUpdate=t:e.next=t,n.lastBaseUpdate=t}var pf=!1;function mf(){if(pf){var e=sd;if(e!==null)throw e}}function hf(e,t,n,r){pf=!1;var i=e.updateQueue;of=!1;var a=i.firstBaseUpdate,o=i.lastBaseUpdate,s=i.shared.pending;if(s!==null){i.shared.pending=null;var c=s,l=c.next;c.next=null,o===null?a=l:o.next=l,o=c;var u=e.alternate;u!==null&&(u=u.updateQueue,(s=u.lastBaseUpdate)!==o&&(s===null?u.firstBaseUpdate=l:s.next=l,u.lastBaseUpdate=c))}if(a!==null){var d=i.baseState;o=0,u=l=c=null,s=a;do{var f=s.lane&-536870913,p=f!==s.lane;if(p?(X&f)===f:(r&f)===f){f!==0&&f===od&&(pf=!0),u!==null&&(u=u.next={lane:0,tag:s.tag,payload:s.payload,callback:null,next:null});e:{var m=e,h=s;f=t;var g=n;switch(h.tag){case 1:if(typeof(m=h.payload)==`function`){d=m.call(g,d,f);break e}d=m;break e;case 3:m.flags=m.flags&-65537|128;case 0:if(m=h.payload,(f=typeof m==`function`?m.call(g,d,f):m)==null)break e;d=C({},d,f);break e;case 2:of=!0}}(f=s.callback)!==null&&(e.flags|=64,p&&(e.flags|=8192),(p=i.callbacks)===null?i.callbacks=[f]:p.push(f))}else p={lane:f,tag:s.tag,payload:s.payload,callback:s.callback,next:null},u===null?(l=u=p,c=d):u=u.next=p,o|=f;if((s=s.next)===null){if((s=i.shared.pending)===null)break;p=s,s=p.next,p.next=null,i.lastBaseUpdate=p,i.shared.pending=null}}while(1);u===null&&(c=d),i.baseState=c,i.firstBaseUpdate=l,i.lastBaseUpdate=u,a===null&&(i.shared.lanes=0),vy|=o,e.lanes=o,e.memoizedState=d}}function gf(e,t){if(typeof e!=`function`)throw Error(i(191,e));e.call(t)}function _f(e,t){var n=e.callbacks;if(n!==null)for(e.callbacks=null,e=0;e<n.length;e++)gf(n[e],t)}var vf=be(null),yf=be(0);function bf(e,t){e=gy,Se(yf,e),Se(vf,t),gy=e|t.baseLanes}function xf(){Se(yf,gy),Se(vf,vf.current)}function Sf(){gy=yf.current,xe(vf),xe(yf)}var z=be(null),B=null;function Cf(e){var t=e.alternate;Se(tp,tp.current&1),Se(z,e),B===null&&(t===null||vf.current!==null||t.memoizedState!==null)&&(B=e)}function wf(e){Se(tp,tp.current),Se(z,e),B===null&&(B=e)}function Tf(e){e.tag===22?(Se(tp,tp.current),Se(z,e),B===null&&(B=e)):Ef()}function Ef(){Se(tp,tp.current),Se(z,z.current)}function ep(e){xe(z),B===e&&(B=null),xe(tp)}var tp=be(0);function np(e,t){Se(z,z.current),Se(tp,t)}function rp(e){xe(tp),xe(z),B===e&&(B=null)}function ip(e){for(var t=e;t!==null;){if(t.tag===13){var n=t.memoizedState;if(n!==null&&((n=n.dehydrated)===null||c8(n)||l8(n)))return t}else if(t.tag===19&&t.memoizedProps.revealOrder!==`independent`){if(t.flags&128)return t}else if(t.child!==null){t.child.return=t,t=t.child;continue}if(t===e)break;for(;t.sibling===null;){if(t.return===null||t.return===e)return null;t=t.return}t.sibling.return=t.return,t=t.sibling}return null}var ap=0,V=null,H=null,op=null,sp=!1,cp=!1,lp=!1,up=0,dp=0,fp=null,pp=0;function mp(){throw Error(i(321))}function hp(e,t){if(t===null)return!1;for(var n=0;n<t.length&&n<e.length;n++)if(!ls(e[n],t[n]))return!1;return!0}function gp(e,t,n,r,i,a){return ap=a,V=t,t.memoizedState=null,t.updateQueue=null,t.lanes=0,A.H=e===null||e.memoizedState===null?ig:ag,lp=!1,a=n(r,i),lp=!1,cp&&(a=vp(t,n,r,i)),_p(e),a}function _p(e){A.H=rg;var t=H!==null&&H.next!==null;if(ap=0,op=H=V=null,sp=!1,dp=0,fp=null,t)throw Error(i(300));e===null||Sg||(e=e.dependencies)!==null&&vu(e)&&(Sg=!0)}function vp(e,t,n,r){V=e;var a=0;do{if(cp&&(fp=null),dp=0,cp=!1,25<=a)throw Error(i(301));if(a+=1,op=H=null,e.updateQueue!=null){var o=e.updateQueue;o.lastEffect=null,o.events=null,o.stores=null,o.memoCache!=null&&(o.memoCache.index=0)}A.H=og,o=t(n,r)}while(cp);return o}function yp(){var e=A.H,t=e.useState()[0];return t=typeof t.then==`function`?Ep(t):t,e=e.useState()[0],(H===null?null:H.memoizedState)!==e&&(V.flags|=1024),t}function bp(){var e=up!==0;return up=0,e}function xp(e,t,n){t.updateQueue=e.updateQueue,t.flags&=-2053,e.lanes&=~n}function Sp(e){if(sp){for(e=e.memoizedState;e!==null;){var t=e.queue;t!==null&&(t.pending=null),e=e.next}sp=!1}ap=0,op=H=V=null,cp=!1,dp=up=0,fp=null}function Cp(){var e={memoizedState:null,baseState:null,baseQueue:null,queue:null,next:null};return op===null?V.memoizedState=op=e:op=op.next=e,op}function wp(){if(H===null){var e=V.alternate;e=e===null?null:e.memoizedState}else e=H.next;var t=op===null?V.memoizedState:op.next;if(t!==null)op=t,H=e;else{if(e===null)throw V.alternate===null?Error(i(467)):Error(i(310));H=e,e={memoizedState:H.memoizedState,baseState:H.baseState,baseQueue:H.baseQueue,queue:H.queue,next:null},op===null?V.memoizedState=op=e:op=op.next=e}return op}function Tp(){return{lastEffect:null,events:null,stores:null,memoCache:null}}function Ep(e){var t=dp;return dp+=1,fp===null&&(fp=[]),e=bd(fp,e,t),t=V,(op===null?t.memoizedState:op.next)===null&&(t=t.alternate,A.H=t===null||t.memoizedState===null?ig:ag),e}function em(e){if(typeof e==`object`&&e){if(typeof e.then==`function`)return Ep(e);if(e.$$typeof===de)return;if(e.$$typeof===ne)return bu(e)}throw Error(i(438,String(e)))}function tm(e){var t=null,n=V.updateQueue;if(n!==null&&(t=n.memoCache),t==null){var r=V.alternate;r!==null&&(r=r.updateQueue)!==null&&(r=r.memoCache)!=null&&(t={data:r.data.map(function(e){return e.slice()}),index:0})}if(t??={data:[],index:0},n===null&&(n=Tp(),V.updateQueue=n),n.memoCache=t,(n=t.data[t.index])===void 0)for(n=t.data[t.index]=Array(e),r=0;r<e;r++)n[r]=le;return t.index++,n}function nm(e,t){return typeof t==`function`?t(e):t}function rm(e){return im(wp(),H,e)}function im(e,t,n){var r=e.queue;if(r===null)throw Error(i(311));r.lastRenderedReducer=n;var a=e.baseQueue,o=r.pending;if(o!==null){if(a!==null){var s=a.next;a.next=o.next,o.next=s}t.baseQueue=a=o,r.pending=null}if(o=e.baseState,a===null)e.memoizedState=o;else{t=a.next;var c=s=null,l=null,u=t,d=!1;do{var f=u.lane&-536870913;if(f===u.lane?(ap&f)===f:(X&f)===f){var p=u.revertLane;if(p===0)l!==null&&(l=l.next={lane:0,revertLane:0,gesture:null,action:u.action,hasEagerState:u.hasEagerState,eagerState:u.eagerState,next:null}),f===od&&(d=!0);else if((ap&p)===p){u=u.next,p===od&&(d=!0);continue}else f={lane:0,revertLane:u.revertLane,gesture:null,action:u.action,hasEagerState:u.hasEagerState,eagerState:u.eagerState,next:null},l===null?(c=l=f,s=o):l=l.next=f,V.lanes|=p,vy|=p;f=u.action,lp&&n(o,f),o=u.hasEagerState?u.eagerState:n(o,f)}else p={lane:f,revertLane:u.revertLane,gesture:u.gesture,action:u.action,hasEagerState:u.hasEagerState,eagerState:u.eagerState,next:null},l===null?(c=l=p,s=o):l=l.next=p,V.lanes|=f,vy|=f;u=u.next}while(u!==null&&u!==t);if(l===null?s=o:l.next=c,!ls(o,e.memoizedState)&&(Sg=!0,d&&(n=sd)!==null))throw n;e.memoizedState=o,e.baseState=s,e.baseQueue=l,r.lastRenderedState=o}return a===null&&(r.lanes=0),[e.memoizedState,r.dispatch]}function am(e){var t=wp(),n=t.queue;if(n===null)throw Error(i(311));n.lastRenderedReducer=e;var r=n.dispatch,a=n.pending,o=t.memoizedState;if(a!==null){n.pending=null;var s=a=a.next;do o=e(o,s.action),s=s.next;while(s!==a);ls(o,t.memoizedState)||(Sg=!0),t.memoizedState=o,t.baseQueue===null&&(t.baseState=o),n.lastRenderedState=o}return[o,r]}function om(e,t,n){var r=V,a=wp(),o=L;if(o){if(n===void 0)throw Error(i(407));n=n()}else n=t();var s=!ls((H||a).memoizedState,n);if(s&&(a.memoizedState=n,Sg=!0),a=a.queue,rh(lm.bind(null,r,a,e),[e]),e=a.getSnapshot!==t||s||op!==null&&!!(op.memoizedState.tag&1),Em(e?9:8,{destroy:void 0},cm.bind(null,r,a,n,t),null),e){if(r.flags|=2048,J===null)throw Error(i(349));o||ap&127||sm(r,t,n)}return n}function sm(e,t,n){e.flags|=16384,e={getSnapshot:t,value:n},(t=V.updateQueue)===null?(t=Tp(),V.updateQueue=t,t.stores=[e]):(n=t.stores)===null?t.stores=[e]:n.push(e)}function cm(e,t,n,r){t.value=n,t.getSnapshot=r,um(t)&&dm(e)}function lm(e,t,n){return n(function(){um(t)&&dm(e)})}function um(e){var t=e.getSnapshot;e=e.value;try{var n=t();return!ls(e,n)}catch{return!0}}function dm(e){var t=Sc(e,2);t!==null&&y2(t,e,2)}function fm(e){var t=Cp();if(typeof e==`function`){var n=e;if(e=n(),lp){Et(!0);try{n()}finally{Et(!1)}}}return t.memoizedState=t.baseState=e,t.queue={pending:null,lanes:0,dispatch:null,lastRenderedReducer:nm,lastRenderedState:e},t}function pm(e,t,n,r){return e.baseState=n,im(e,H,typeof r==`function`?r:nm)}function mm(e,t,n,r,a){if(eg(e))throw Error(i(485));if((e=t.action)!==null){var o={payload:a,action:e,next:null,isTransition:!0,status:`pending`,value:null,reason:null,listeners:[],then:function(e){o.listeners.push(e)}};A.T===null?o.isTransition=!1:n(!0),r(o),(n=t.pending)===null?(o.next=t.pending=o,hm(t,o)):(o.next=n.next,t.pending=n.next=o)}}function hm(e,t){var n=t.action,r=t.payload,i=e.state;if(t.isTransition){var a=A.T,o={};o.types=a===null?null:a.types,A.T=o;try{var s=n(i,r),c=A.S;c!==null&&c(o,s),gm(e,t,s)}catch(n){vm(e,t,n)}finally{a!==null&&o.types!==null&&(a.types=o.types),A.T=a}}else try{a=n(i,r),gm(e,t,a)}catch(n){vm(e,t,n)}}function gm(e,t,n){typeof n==`object`&&n&&typeof n.then==`function`?n.then(function(n){_m(e,t,n)},function(n){return vm(e,t,n)}):_m(e,t,n)}function _m(e,t,n){t.status=`fulfilled`,t.value=n,ym(t),e.state=n,(t=e.pending)!==null&&((n=t.next)===t?e.pending=null:(n=n.next,t.next=n,hm(e,n)))}function vm(e,t,n){var r=e.pending;if(e.pending=null,r!==null){r=r.next;do t.status=`rejected`,t.reason=n,ym(t),t=t.next;while(t!==r)}e.action=null}function ym(e){e=e.listeners;for(var t=0;t<e.length;t++)(0,e[t])()}function bm(e,t){return t}function xm(e,t){if(L){var n=J.formState;if(n!==null){e:{var r=V;if(L){if(El){t:{for(var i=El,a=tu;i.nodeType!==8;)if(!a||(i=d8(i.nextSibling))===null){i=null;break t}a=i.data,i=a===`F!`||a===`F`?i:null}if(i){El=d8(i.nextSibling),r=i.data===`F!`;break e}}ru(r)}r=!1}r&&(t=n[0])}}return n=Cp(),n.memoizedState=n.baseState=t,r={pending:null,lanes:0,dispatch:null,lastRenderedReducer:bm,lastRenderedState:t},n.queue=r,n=wh.bind(null,V,r),r.dispatch=n,r=fm(!1),a=Eh.bind(null,V,!1,r.queue),r=Cp(),i={state:t,dispatch:null,action:e,pending:null},r.queue=i,n=mm.bind(null,V,i,a,n),i.dispatch=n,r.memoizedState=e,[t,n,!1]}function Sm(e){return Cm(wp(),H,e)}function Cm(e,t,n){if(t=im(e,t,bm)[0],e=rm(nm)[0],typeof t==`object`&&t&&typeof t.then==`function`)try{var r=Ep(t)}catch(e){throw e===hd?_d:e}else r=t;t=wp();var i=t.queue,a=i.dispatch;return n!==t.memoizedState&&(V.flags|=2048,Em(9,{destroy:void 0},wm.bind(null,i,n),null)),[r,a,e]}function wm(e,t){e.action=t}function Tm(e){var t=wp(),n=H;if(n!==null)return Cm(t,n,e);wp(),t=t.memoizedState,n=wp();var r=n.queue.dispatch;return n.memoizedState=e,[t,r,!1]}function Em(e,t,n,r){return e={tag:e,create:n,deps:r,inst:t,next:null},(t=V.updateQueue)===null&&(t=Tp(),V.updateQueue=t),(n=t.lastEffect)===null?t.lastEffect=e.next=e:(r=n.next,n.next=e,e.next=r,t.lastEffect=e),e}function eh(){return wp().memoizedState}function th(e,t,n,r){var i=Cp();V.flags|=e,i.memoizedState=Em(1|t,{destroy:void 0},n,r===void 0?null:r)}function nh(e,t,n,r){var i=wp();r=r===void 0?null:r;var a=i.memoizedState.inst;H!==null&&r!==null&&hp(r,H.memoizedState.deps)?i.memoizedState=Em(t,a,n,r):(V.flags|=e,i.memoizedState=Em(1|t,a,n,r))}function U(e,t){th(8390656,8,e,t)}function rh(e,t){nh(2048,8,e,t)}function ih(e){var t=wp().memoizedState;return function(e){V.flags|=4;var t=V.updateQueue;if(t===null)t=Tp(),V.updateQueue=t,t.events=[e];else{var n=t.events;n===null?t.events=[e]:n.push(e)}}({ref:t,nextImpl:e}),function(){if(q&2)throw Error(i(440));return t.impl.apply(void 0,arguments)}}function ah(e,t){return nh(4,2,e,t)}function oh(e,t){return nh(4,4,e,t)}function sh(e,t){if(typeof t==`function`){e=e();var n=t(e);return function(){typeof n==`function`?n():t(null)}}if(t!=null)return e=e(),t.current=e,function(){t.current=null}}function ch(e,t,n){n=n==null?null:n.concat([e]),nh(4,4,sh.bind(null,t,e),n)}function lh(){}function uh(e,t){var n=wp();t=t===void 0?null:t;var r=n.memoizedState;return t!==null&&hp(t,r[1])?r[0]:(n.memoizedState=[e,t],e)}function dh(e,t){var n=wp();t=t===void 0?null:t;var r=n.memoizedState;if(t!==null&&hp(t,r[1]))return r[0];if(r=e(),lp){Et(!0);try{e()}finally{Et(!1)}}return n.memoizedState=[r,t],r}function fh(e,t,n){return n===void 0||ap&0x40000000&&!(X&261930)?e.memoizedState=t:(e.memoizedState=n,e=_2(),V.lanes|=e,vy|=e,n)}function ph(e,t,n,r){return ls(n,t)?n:vf.current===null?!(ap&106)||ap&0x40000000&&!(X&261930)?(Sg=!0,e.memoizedState=n):(e=_2(),V.lanes|=e,vy|=e,t):(e=fh(e,n,r),ls(e,t)||(Sg=!0),e)}function mh(e,t,n,r,i){var a=j.p;j.p=a!==0&&8>a?a:8;var o=A.T,s={};s.types=o===null?null:o.types,A.T=s,Eh(e,!1,t,n);try{var c=i(),l=A.S;l!==null&&l(s,c),typeof c==`object`&&c&&typeof c.then==`function`?Th(e,t,ld(c,r),g2(e)):Th(e,t,r,g2(e))}catch(n){Th(e,t,{then:function(){},status:`rejected`,reason:n},g2())}finally{j.p=a,o!==null&&s.types!==null&&(o.types=s.types),A.T=o}}function hh(){}function gh(e,t,n,r){if(e.tag!==5)throw Error(i(476));mh(e,_h(e).queue,t,_e,n===null?hh:function(){return vh(e),n(r)})}function _h(e){var t=e.memoizedState;if(t!==null)return t;t={memoizedState:_e,baseState:_e,baseQueue:null,queue:{pending:null,lanes:0,dispatch:null,lastRenderedReducer:nm,lastRenderedState:_e},next:null};var n={};return t.next={memoizedState:n,baseState:n,baseQueue:null,queue:{pending:null,lanes:0,dispatch:null,lastRenderedReducer:nm,lastRenderedState:n},next:null},e.memoizedState=t,(e=e.alternate)!==null&&(e.memoizedState=t),t}function vh(e){var t=_h(e);t.next===null&&(t=e.alternate.memoizedState),Th(e,t.next.queue,{},g2())}function yh(){return bu(Cx)}function bh(){return wp().memoizedState}function xh(){return wp().memoizedState}function Sh(e){for(var t=e.return;t!==null;){switch(t.tag){case 24:case 3:var n=g2();e=lf(n);var r=uf(t,e,n);r!==null&&(y2(r,t,n),df(r,t,n)),t={cache:ed()},e.payload=t;return}t=t.return}}function Ch(e,t,n){var r=g2();n={lane:r,revertLane:0,gesture:null,action:n,hasEagerState:!1,eagerState:null,next:null},eg(e)?tg(t,n):(n=xc(e,t,n,r))!==null&&(y2(n,e,r),ng(n,t,r))}function wh(e,t,n){Th(e,t,n,g2())}function Th(e,t,n,r){var i={lane:r,revertLane:0,gesture:null,action:n,hasEagerState:!1,eagerState:null,next:null};if(eg(e))tg(t,i);else{var a=e.alternate;if(e.lanes===0&&(a===null||a.lanes===0)&&(a=t.lastRenderedReducer)!==null)try{var o=t.lastRenderedState,s=a(o,n);if(i.hasEagerState=!0,i.eagerState=s,ls(s,o))return bc(e,t,i,0),J===null&&yc(),!1}catch{}if((n=xc(e,t,i,r))!==null)return y2(n,e,r),ng(n,t,r),!0}return!1}function Eh(e,t,n,r){if(r={lane:2,revertLane:h3(),gesture:null,action:r,hasEagerState:!1,eagerState:null,next:null},eg(e)){if(t)throw Error(i(479))}else(t=xc(e,n,r,2))!==null&&y2(t,e,2)}function eg(e){var t=e.alternate;return e===V||t!==null&&t===V}function tg(e,t){cp=sp=!0;var n=e.pending;n===null?t.next=t:(t.next=n.next,n.next=t),e.pending=t}function ng(e,t,n){if(n&4194048){var r=t.lanes;r&=e.pendingLanes,n|=r,t.lanes=n,hn(e,n)}}var rg={readContext:bu,use:em,useCallback:mp,useContext:mp,useEffect:mp,useImperativeHandle:mp,useLayoutEffect:mp,useInsertionEffect:mp,useMemo:mp,useReducer:mp,useRef:mp,useState:mp,useDebugValue:mp,useDeferredValue:mp,useTransition:mp,useSyncExternalStore:mp,useId:mp,useHostTransitionStatus:mp,useFormState:mp,useActionState:mp,useOptimistic:mp,useMemoCache:mp,useCacheRefresh:mp,useEffectEvent:mp},ig={readContext:bu,use:em,useCallback:function(e,t){return Cp().memoizedState=[e,t===void 0?null:t],e},useContext:bu,useEffect:U,useImperativeHandle:function(e,t,n){n=n==null?null:n.concat([e]),th(4194308,4,sh.bind(null,t,e),n)},useLayoutEffect:function(e,t){return th(4194308,4,e,t)},useInsertionEffect:function(e,t){th(4,2,e,t)},useMemo:function(e,t){var n=Cp();t=t===void 0?null:t;var r=e();if(lp){Et(!0);try{e()}finally{Et(!1)}}return n.memoizedState=[r,t],r},useReducer:function(e,t,n){var r=Cp();if(n!==void 0){var i=n(t);if(lp){Et(!0);try{n(t)}finally{Et(!1)}}}else i=t;return r.memoizedState=r.baseState=i,e={pending:null,lanes:0,dispatch:null,lastRenderedReducer:e,lastRenderedState:i},r.queue=e,e=e.dispatch=Ch.bind(null,V,e),[r.memoizedState,e]},useRef:function(e){var t=Cp();return e={current:e},t.memoizedState=e},useState:function(e){e=fm(e);var t=e.queue,n=wh.bind(null,V,t);return t.dispatch=n,[e.memoizedState,n]},useDebugValue:lh,useDeferredValue:function(e,t){return fh(Cp(),e,t)},useTransition:function(){var e=fm(!1);return e=mh.bind(null,V,e.queue,!0,!1),Cp().memoizedState=e,[!1,e]},useSyncExternalStore:function(e,t,n){var r=V,a=Cp();if(L){if(n===void 0)throw Error(i(407));n=n()}else{if(n=t(),J===null)throw Error(i(349));X&127||sm(r,t,n)}a.memoizedState=n;var o={value:n,getSnapshot:t};return a.queue=o,U(lm.bind(null,r,o,e),[e]),r.flags|=2048,Em(9,{destroy:void 0},cm.bind(null,r,o,n,t),null),n},useId:function(){var e=Cp(),t=J.identifierPrefix;if(L){var n=yl,r=vl;n=(r&~(1<<32-en(r)-1)).toString(32)+n,t=`_`+t+`R_`+n,n=up++,0<n&&(t+=`H`+n.toString(32)),t+=`_`}else n=pp++,t=`_`+t+`r_`+n.toString(32)+`_`;return e.memoizedState=t},useHostTransitionStatus:yh,useFormState:xm,useActionState:xm,useOptimistic:function(e){var t=Cp();t.memoizedState=t.baseState=e;var n={pending:null,lanes:0,dispatch:null,lastRenderedReducer:null,lastRenderedState:null};return t.queue=n,t=Eh.bind(null,V,!0,n),n.dispatch=t,[e,t]},useMemoCache:tm,useCacheRefresh:function(){return Cp().memoizedState=Sh.bind(null,V)},useEffectEvent:function(e){var t=Cp(),n={impl:e};return t.memoizedState=n,function(){if(q&2)throw Error(i(440));return n.impl.apply(void 0,arguments)}}},ag={readContext:bu,use:em,useCallback:uh,useContext:bu,useEffect:rh,useImperativeHandle:ch,useInsertionEffect:ah,useLayoutEffect:oh,useMemo:dh,useReducer:rm,useRef:eh,useState:function(){return rm(nm)},useDebugValue:lh,useDeferredValue:function(e,t){return ph(wp(),H.memoizedState,e,t)},useTransition:function(){var e=rm(nm)[0],t=wp().memoizedState;return[typeof e==`boolean`?e:Ep(e),t]},useSyncExternalStore:om,useId:bh,useHostTransitionStatus:yh,useFormState:Sm,useActionState:Sm,useOptimistic:function(e,t){return pm(wp(),H,e,t)},useMemoCache:tm,useCacheRefresh:xh,useEffectEvent:ih},og={readContext:bu,use:em,useCallback:uh,useContext:bu,useEffect:rh,useImperativeHandle:ch,useInsertionEffect:ah,useLayoutEffect:oh,useMemo:dh,useReducer:am,useRef:eh,useState:function(){return am(nm)},useDebugValue:lh,useDeferredValue:function(e,t){var n=wp();return H===null?fh(n,e,t):ph(n,H.memoizedState,e,t)},useTransition:function(){var e=am(nm)[0],t=wp().memoizedState;return[typeof e==`boolean`?e:Ep(e),t]},useSyncExternalStore:om,useId:bh,useHostTransitionStatus:yh,useFormState:Tm,useActionState:Tm,useOptimistic:function(e,t){var n=wp();return H===null?(n.baseState=e,[e,n.queue.dispatch]):pm(n,H,e,t)},useMemoCache:tm,useCacheRefresh:xh,useEffectEvent:ih};function sg(e,t,n,r){t=e.memoizedState,n=n(r,t),n=n==null?t:C({},t,n),e.memoizedState=n,e.lanes===0&&(e.updateQueue.baseState=n)}var cg={enqueueSetState:function(e,t,n){e=e._reactInternals;var r=g2(),i=lf(r);i.payload=t,n!=null&&(i.callback=n),(t=uf(e,i,r))!==null&&(y2(t,e,r),df(t,e,r))},enqueueReplaceState:function(e,t,n){e=e._reactInternals;var r=g2(),i=lf(r);i.tag=1,i.payload=t,n!=null&&(i.callback=n),(t=uf(e,i,r))!==null&&(y2(t,e,r),df(t,e,r))},enqueueForceUpdate:function(e,t){e=e._reactInternals;var n=g2(),r=lf(n);r.tag=2,t!=null&&(r.callback=t),(t=uf(e,r,n))!==null&&(y2(t,e,n),df(t,e,n))}};function lg(e,t,n,r,i,a,o){return typeof(e=e.stateNode).shouldComponentUpdate==`function`?e.shouldComponentUpdate(r,a,o):t.prototype&&t.prototype.isPureReactComponent?!us(n,r)||!us(i,a):!0}function ug(e,t,n,r){e=t.state,typeof t.componentWillReceiveProps==`function`&&t.componentWillReceiveProps(n,r),typeof t.UNSAFE_componentWillReceiveProps==`function`&&t.UNSAFE_componentWillReceiveProps(n,r),t.state!==e&&cg.enqueueReplaceState(t,t.state,null)}function dg(e,t){var n=t;if(`ref`in t)for(var r in n={},t)r!==`ref`&&(n[r]=t[r]);if(e=e.defaultProps)for(var i in n===t&&(n=C({},n)),e)n[i]===void 0&&(n[i]=e[i]);return n}function fg(e){hc(e)}function pg(e){console.error(e)}function mg(e){hc(e)}function hg(e,t){try{(0,e.onUncaughtError)(t.value,{componentStack:t.stack})}catch(e){setTimeout(function(){throw e})}}function gg(e,t,n){try{(0,e.onCaughtError)(n.value,{componentStack:n.stack,errorBoundary:t.tag===1?t.stateNode:null})}catch(e){setTimeout(function(){throw e})}}function _g(e,t,n){return n=lf(n),n.tag=3,n.payload={element:null},n.callback=function(){hg(e,t)},n}function vg(e){return e=lf(e),e.tag=3,e}function yg(e,t,n,r){var i=n.type.getDerivedStateFromError;if(typeof i==`function`){var a=r.value;e.payload=function(){return i(a)},e.callback=function(){gg(t,n,r)}}var o=n.stateNode;o!==null&&typeof o.componentDidCatch==`function`&&(e.callback=function(){gg(t,n,r),typeof i!=`function`&&(r2===null?r2=new Set([this]):r2.add(this));var e=r.stack;this.componentDidCatch(r.value,{componentStack:e===null?``:e})})}function bg(e,t,n,r,a){if(n.flags|=32768,typeof r==`object`&&r&&typeof r.then==`function`){if((t=n.alternate)!==null&&_u(t,n,a,!0),(n=z.current)!==null){switch(n.tag){case 31:case 13:case 19:return B===null?i4():n.alternate===null&&_y===0&&(_y=3),n.flags&=-257,n.flags|=65536,n.lanes=a,r===vd?n.flags|=16384:((t=n.updateQueue)===null?n.updateQueue=new Set([r]):t.add(r),w4(e,r,a)),!1;case 22:return n.flags|=65536,r===vd?n.flags|=16384:((t=n.updateQueue)===null?(t={transitions:null,markerInstances:null,retryQueue:new Set([r])},n.updateQueue=t):(n=t.retryQueue)===null?t.retryQueue=new Set([r]):n.add(r),w4(e,r,a)),!1}throw Error(i(435,n.tag))}return w4(e,r,a),i4(),!1}if(L)return(t=z.current)===null?(r!==nu&&(t=Error(i(423),{cause:r}),lu(ul(t,n))),e=e.current.alternate,e.flags|=65536,a&=-a,e.lanes|=a,r=ul(r,n),a=_g(e.stateNode,r,a),ff(e,a),_y!==4&&(_y=2)):(!(t.flags&65536)&&(t.flags|=256),t.flags|=65536,t.lanes=a,r!==nu&&(e=Error(i(422),{cause:r}),lu(ul(e,n)))),!1;var o=Error(i(520),{cause:r});if(o=ul(o,n),Cy===null?Cy=[o]:Cy.push(o),_y!==4&&(_y=2),t===null)return!0;r=ul(r,n),n=t;do{switch(n.tag){case 3:return n.flags|=65536,e=a&-a,n.lanes|=e,e=_g(n.stateNode,r,e),ff(n,e),!1;case 1:if(t=n.type,o=n.stateNode,!(n.flags&128)&&(typeof t.getDerivedStateFromError==`function`||o!==null&&typeof o.componentDidCatch==`function`&&(r2===null||!r2.has(o))))return n.flags|=65536,a&=-a,n.lanes|=a,a=vg(a),yg(a,e,n,r),ff(n,a),!1;break;case 22:if(n.memoizedState!==null)return n.flags|=65536,!1}n=n.return}while(n!==null);return!1}var xg=Error(i(461)),Sg=!1;function Cg(e,t,n,r){t.child=e===null?af(t,null,n,r):rf(t,e.child,n,r)}function wg(e,t,n,r,i){n=n.render;var a=t.ref;if(`ref`in r){var o={};for(var s in r)s!==`ref`&&(o[s]=r[s])}else o=r;return yu(t),r=gp(e,t,n,o,a,i),s=bp(),e!==null&&!Sg?(xp(e,t,i),C_(e,t,i)):(L&&s&&Sl(t),t.flags|=1,Cg(e,t,r,i),t.child)}function Tg(e,t,n,r,i){if(e===null){var a=n.type;return typeof a==`function`&&!tl(a)&&a.defaultProps===void 0&&n.compare===null?(t.tag=15,t.type=a,Eg(e,t,a,r,i)):(e=il(n.type,null,r,t,t.mode,i),e.ref=t.ref,e.return=t,t.child=e)}if(a=e.child,!w_(e,i)){var o=a.memoizedProps;if(n=n.compare,n=n===null?us:n,n(o,r)&&e.ref===t.ref)return C_(e,t,i)}return t.flags|=1,e=nl(a,r),e.ref=t.ref,e.return=t,t.child=e}function Eg(e,t,n,r,i){if(e!==null){var a=e.memoizedProps;if(us(a,r)&&e.ref===t.ref){if(Sg=!1,t.pendingProps=r=a,w_(e,i))e.flags&131072&&(Sg=!0);else return t.lanes=e.lanes,C_(e,t,i)}}return s_(e,t,n,r,i)}function e_(e,t,n,r){var i=r.children,a=e===null?null:e.memoizedState;if(e===null&&t.stateNode===null&&(t.stateNode={_visibility:1,_pendingMarkers:null,_retryCache:null,_transitions:null}),r.mode===`hidden`){if(t.flags&128){if(a=a===null?n:a.baseLanes|n,e!==null){for(r=t.child=e.child,i=0;r!==null;)i=i|r.lanes|r.childLanes,r=r.sibling;r=i&~a}else r=0,t.child=null;return n_(e,t,a,n,r)}if(n&536870912)t.memoizedState={baseLanes:0,cachePool:null},e!==null&&pd(t,a===null?null:a.cachePool),a===null?xf():bf(t,a),Tf(t);else return r=t.lanes=536870912,n_(e,t,a===null?n:a.baseLanes|n,n,r)}else a===null?(e!==null&&pd(t,null),xf(),Ef()):(pd(t,a.cachePool),bf(t,a),Ef(),t.memoizedState=null);return Cg(e,t,i,n),t.child}function t_(e,t){return e!==null&&e.tag===22||t.stateNode!==null||(t.stateNode={_visibility:1,_pendingMarkers:null,_retryCache:null,_transitions:null}),t.sibling}function n_(e,t,n,r,i){var a=fd();return a=a===null?null:{parent:Eu._currentValue,pool:a},t.memoizedState={baseLanes:n,cachePool:a},e!==null&&pd(t,null),xf(),Tf(t),e!==null&&_u(e,t,r,!0),t.childLanes=i,null}function r_(e,t){return t=h_({mode:t.mode,children:t.children},e.mode),t.ref=e.ref,e.child=t,t.return=e,t}function i_(e,t,n){return rf(t,e.child,null,n),e=r_(t,t.pendingProps),e.flags|=2,ep(t),t.memoizedState=null,e}function a_(e,t,n){var r=t.pendingProps,a=!!(t.flags&128);if(t.flags&=-129,e===null){if(L){if(r.mode===`hidden`)return e=r_(t,r),t.lanes=536870912,e.memoizedState={baseLanes:0,cachePool:null},t_(null,e);if(wf(t),(e=El)?(e=s8(e,tu),(e=e!==null&&e.data===`&`?e:null)!==null&&(t.memoizedState={dehydrated:e,treeContext:_l===null?null:{id:vl,overflow:yl},retryLane:536870912,hydrationErrors:null},n=sl(e),n.return=t,t.child=n,Tl=t,El=null)):e=null,e===null)throw ru(t);return t.lanes=536870912,null}return r_(t,r)}var o=e.memoizedState;if(o!==null){var s=o.dehydrated;if(wf(t),a){if(t.flags&256)t.flags&=-257,t=i_(e,t,n);else if(t.memoizedState!==null)t.child=e.child,t.flags|=128,t=null;else throw Error(i(558))}else if(Sg||_u(e,t,n,!1),a=(n&e.childLanes)!==0,Sg||a){if(vf.current===null){if((r=J)!==null&&(s=gn(r,n))!==0&&s!==o.retryLane)throw o.retryLane=s,Sc(e,s),y2(r,e,s),xg;i4()}t=i_(e,t,n)}else e=o.treeContext,El=d8(s.nextSibling),Tl=t,L=!0,eu=null,tu=!1,e!==null&&wl(t,e),t=r_(t,r),t.flags|=0x8001000;return t}return e=nl(e.child,{mode:r.mode,children:r.children}),e.ref=t.ref,t.child=e,e.return=t,e}function o_(e,t){var n=t.ref;if(n===null)e!==null&&e.ref!==null&&(t.flags|=4194816);else{if(typeof n!=`function`&&typeof n!=`object`)throw Error(i(284));(e===null||e.ref!==n)&&(t.flags|=4194816)}}function s_(e,t,n,r,i){return yu(t),n=gp(e,t,n,r,void 0,i),r=bp(),e!==null&&!Sg?(xp(e,t,i),C_(e,t,i)):(L&&r&&Sl(t),t.flags|=1,Cg(e,t,n,i),t.child)}function W(e,t,n,r,i,a){return yu(t),t.updateQueue=null,n=vp(t,r,n,i),_p(e),r=bp(),e!==null&&!Sg?(xp(e,t,a),C_(e,t,a)):(L&&r&&Sl(t),t.flags|=1,Cg(e,t,n,a),t.child)}function c_(e,t,n,r,i){if(yu(t),t.stateNode===null){var a=Tc,o=n.contextType;typeof o==`object`&&o&&(a=bu(o)),a=new n(r,a),t.memoizedState=a.state!==null&&a.state!==void 0?a.state:null,a.updater=cg,t.stateNode=a,a._reactInternals=t,a=t.stateNode,a.props=r,a.state=t.memoizedState,a.refs={},sf(t),o=n.contextType,a.context=typeof o==`object`&&o?bu(o):Tc,a.state=t.memoizedState,typeof(o=n.getDerivedStateFromProps)==`function`&&(sg(t,n,o,r),a.state=t.memoizedState),typeof n.getDerivedStateFromProps==`function`||typeof a.getSnapshotBeforeUpdate==`function`||typeof a.UNSAFE_componentWillMount!=`function`&&typeof a.componentWillMount!=`function`||(o=a.state,typeof a.componentWillMount==`function`&&a.componentWillMount(),typeof a.UNSAFE_componentWillMount==`function`&&a.UNSAFE_componentWillMount(),o!==a.state&&cg.enqueueReplaceState(a,a.state,null),hf(t,r,a,i),mf(),a.state=t.memoizedState),typeof a.componentDidMount==`function`&&(t.flags|=4194308),r=!0}else if(e===null){a=t.stateNode;var s=t.memoizedProps,c=dg(n,s);a.props=c;var l=a.context,u=n.contextType;o=Tc,typeof u==`object`&&u&&(o=bu(u));var d=n.getDerivedStateFromProps;u=typeof d==`function`||typeof a.getSnapshotBeforeUpdate==`function`,s=t.pendingProps!==s,u||typeof a.UNSAFE_componentWillReceiveProps!=`function`&&typeof a.componentWillReceiveProps!=`function`||(s||l!==o)&&ug(t,a,r,o),of=!1;var f=t.memoizedState;a.state=f,hf(t,r,a,i),mf(),l=t.memoizedState,s||f!==l||of?(typeof d==`function`&&(sg(t,n,d,r),l=t.memoizedState),(c=of||lg(t,n,c,r,f,l,o))?(u||typeof a.UNSAFE_componentWillMount!=`function`&&typeof a.componentWillMount!=`function`||(typeof a.componentWillMount==`function`&&a.componentWillMount(),typeof a.UNSAFE_componentWillMount==`function`&&a.UNSAFE_componentWillMount()),typeof a.componentDidMount==`function`&&(t.flags|=4194308)):(typeof a.componentDidMount==`function`&&(t.flags|=4194308),t.memoizedProps=r,t.memoizedState=l),a.props=r,a.state=l,a.context=o,r=c):(typeof a.componentDidMount==`function`&&(t.flags|=4194308),r=!1)}else{a=t.stateNode,cf(e,t),o=t.memoizedProps,u=dg(n,o),a.props=u,d=t.pendingProps,f=a.context,l=n.contextType,c=Tc,typeof l==`object`&&l&&(c=bu(l)),s=n.getDerivedStateFromProps,(l=typeof s==`function`||typeof a.getSnapshotBeforeUpdate==`function`)||typeof a.UNSAFE_componentWillReceiveProps!=`function`&&typeof a.componentWillReceiveProps!=`function`||(o!==d||f!==c)&&ug(t,a,r,c),of=!1,f=t.memoizedState,a.state=f,hf(t,r,a,i),mf();var p=t.memoizedState;o!==d||f!==p||of||e!==null&&e.dependencies!==null&&vu(e.dependencies)?(typeof s==`function`&&(sg(t,n,s,r),p=t.memoizedState),(u=of||lg(t,n,u,r,f,p,c)||e!==null&&e.dependencies!==null&&vu(e.dependencies))?(l||typeof a.UNSAFE_componentWillUpdate!=`function`&&typeof a.componentWillUpdate!=`function`||(typeof a.componentWillUpdate==`function`&&a.componentWillUpdate(r,p,c),typeof a.UNSAFE_componentWillUpdate==`function`&&a.UNSAFE_componentWillUpdate(r,p,c)),typeof a.componentDidUpdate==`function`&&(t.flags|=4),typeof a.getSnapshotBeforeUpdate==`function`&&(t.flags|=1024)):(typeof a.componentDidUpdate!=`function`||o===e.memoizedProps&&f===e.memoizedState||(t.flags|=4),typeof a.getSnapshotBeforeUpdate!=`function`||o===e.memoizedProps&&f===e.memoizedState||(t.flags|=1024),t.memoizedProps=r,t.memoizedState=p),a.props=r,a.state=p,a.context=c,r=u):(typeof a.componentDidUpdate!=`function`||o===e.memoizedProps&&f===e.memoizedState||(t.flags|=4),typeof a.getSnapshotBeforeUpdate!=`function`||o===e.memoizedProps&&f===e.memoizedState||(t.flags|=1024),r=!1)}return a=r,o_(e,t),r=!!(t.flags&128),a||r?(a=t.stateNode,n=r&&typeof n.getDerivedStateFromError!=`function`?null:a.render(),t.flags|=1,e!==null&&r?(t.child=rf(t,e.child,null,i),t.child=rf(t,null,n,i)):Cg(e,t,n,i),t.memoizedState=a.state,e=t.child):e=C_(e,t,i),e}function l_(e,t,n,r){return su(),t.flags|=256,Cg(e,t,n,r),t.child}var u_={dehydrated:null,treeContext:null,retryLane:0,hydrationErrors:null};function d_(e){return{baseLanes:e,cachePool:md()}}function f_(e,t,n){return e=e===null?0:e.childLanes&~n,t&&(e|=xy),e}function p_(e,t,n){var r=t.pendingProps,a=!1,o=!!(t.flags&128),s;if((s=o)||(s=e!==null&&e.memoizedState===null?!1:!!(tp.current&2)),s&&(a=!0,t.flags&=-129),s=!!(t.flags&32),t.flags&=-33,e===null){if(L){if(a?Cf(t):Ef(),(e=El)?(e=s8(e,tu),(e=e!==null&&e.data!==`&`?e:null)!==null&&(t.memoizedState={dehydrated:e,treeContext:_l===null?null:{id:vl,overflow:yl},retryLane:536870912,hydrationErrors:null},n=sl(e),n.return=t,t.child=n,Tl=t,El=null)):e=null,e===null)throw ru(t);return t.lanes=l8(e)?32:536870912,null}return o=r.children,r=r.fallback,a?(Ef(),a=t.mode,o=h_({mode:`hidden`,children:o},a),r=al(r,a,n,null),o.return=t,r.return=t,o.sibling=r,t.child=o,r=t.child,r.memoizedState=d_(n),r.childLanes=f_(e,s,n),t.memoizedState=u_,t_(null,r)):(Cf(t),m_(t,o))}var c=e.memoizedState;if(c!==null){var l=c.dehydrated;if(l!==null)return function(e,t,n,r,a,o,s,c){if(n)return t.flags&256?(Cf(t),t.flags&=-257,g_(e,t,c)):t.memoizedState===null?(Ef(),o=a.fallback,s=t.mode,a=h_({mode:`visible`,children:a.children},s),o=al(o,s,c,null),o.flags|=2,a.return=t,o.return=t,a.sibling=o,t.child=a,rf(t,e.child,null,c),a=t.child,a.memoizedState=d_(c),a.childLanes=f_(e,r,c),t.memoizedState=u_,t_(null,a)):(Ef(),t.child=e.child,t.flags|=128,null);if(Cf(t),l8(o)){if(r=o.nextSibling&&o.nextSibling.dataset)var l=r.dgst;return(r=l)!==``&&(a=Error(i(419)),a.stack=``,a.digest=r,lu({value:a,source:null,stack:null})),g_(e,t,c)}if(Sg||_u(e,t,c,!1),r=(c&e.childLanes)!==0,Sg||r){if(vf.current!==null)return g_(e,t,c);if((r=J)!==null&&(a=gn(r,c))!==0&&a!==s.retryLane)throw s.retryLane=a,Sc(e,a),y2(r,e,a),xg;return c8(o)||i4(),g_(e,t,c)}return c8(o)?(t.flags|=192,t.child=e.child,null):(e=s.treeContext,El=d8(o.nextSibling),Tl=t,L=!0,eu=null,tu=!1,e!==null&&wl(t,e),t=m_(t,a.children),t.flags|=0x8001000,t)}(e,t,o,s,r,l,c,n)}return a?(Ef(),a=r.fallback,o=t.mode,c=e.child,l=c.sibling,r=nl(c,{mode:`hidden`,children:r.children}),r.subtreeFlags=c.subtreeFlags&0x47f00000,l===null?(a=al(a,o,n,null),a.flags|=2):a=nl(l,a),a.return=t,r.return=t,r.sibling=a,t.child=r,t_(null,r),r=t.child,(a=e.child.memoizedState)===null?a=d_(n):((o=a.cachePool)===null?o=md():(c=Eu._currentValue,o=o.parent===c?o:{parent:c,pool:c}),a={baseLanes:a.baseLanes|n,cachePool:o}),r.memoizedState=a,r.childLanes=f_(e,s,n),t.memoizedState=u_,t_(e.child,r)):(Cf(t),n=e.child,e=n.sibling,n=nl(n,{mode:`visible`,children:r.children}),n.return=t,n.sibling=null,e!==null&&((s=t.deletions)===null?(t.deletions=[e],t.flags|=16):s.push(e)),t.child=n,t.memoizedState=null,n)}function m_(e,t){return t=h_({mode:`visible`,children:t},e.mode),t.return=e,e.child=t}function h_(e,t){return e=el(22,e,null,t),e.lanes=0,e}function g_(e,t,n){return rf(t,e.child,null,n),e=m_(t,t.pendingProps.children),e.flags|=2,t.memoizedState=null,e}function __(e,t,n){e.lanes|=t;var r=e.alternate;r!==null&&(r.lanes|=t),hu(e.return,t,n)}function v_(e){for(var t=null;e!==null;){var n=e.alternate;n!==null&&ip(n)===null&&(t=e),e=e.sibling}return t}function y_(e,t,n,r,i,a){var o=e.memoizedState;o===null?e.memoizedState={isBackwards:t,rendering:null,renderingStartTime:0,last:r,tail:n,tailMode:i,treeForkCount:a}:(o.isBackwards=t,o.rendering=null,o.renderingStartTime=0,o.last=r,o.tail=n,o.tailMode=i,o.treeForkCount=a)}function b_(e){var t=e.child;for(e.child=null;t!==null;){var n=t.sibling;t.sibling=e.child,e.child=t,t=n}}function x_(e,t,n){var r=t.pendingProps,i=r.revealOrder,a=r.tail;r=r.children;var o=tp.current;if(t.flags&128)return np(t,o),null;var s=!!(o&2);if(s?(o=o&1|2,t.flags|=128):o&=1,np(t,o),i===`backwards`&&e!==null?(b_(e),Cg(e,t,r,n),b_(e)):Cg(e,t,r,n),r=L?ml:0,!s&&e!==null&&e.flags&128)e:for(e=t.child;e!==null;){if(e.tag===13)e.memoizedState!==null&&__(e,n,t);else if(e.tag===19)__(e,n,t);else if(e.child!==null){e.child.return=e,e=e.child;continue}if(e===t)break;for(;e.sibling===null;){if(e.return===null||e.return===t)break e;e=e.return}e.sibling.return=e.return,e=e.sibling}switch(i){case`backwards`:(n=v_(t.child))===null?(i=t.child,t.child=null):(i=n.sibling,n.sibling=null,b_(t)),y_(t,!0,i,null,a,r);break;case`unstable_legacy-backwards`:for(n=null,i=t.child,t.child=null;i!==null;){if((e=i.alternate)!==null&&ip(e)===null){t.child=i;break}e=i.sibling,i.sibling=n,n=i,i=e}y_(t,!0,n,null,a,r);break;case`together`:y_(t,!1,null,null,void 0,r);break;case`independent`:t.memoizedState=null;break;default:(n=v_(t.child))===null?(i=t.child,t.child=null):(i=n.sibling,n.sibling=null),y_(t,!1,i,n,a,r)}return t.child}function S_(e,t,n){var r=t.pendingProps;return pu(t,t.type,r.value),Cg(e,t,r.children,n),t.child}function C_(e,t,n){if(e!==null&&(t.dependencies=e.dependencies),vy|=t.lanes,(n&t.childLanes)===0){if(e!==null){if(_u(e,t,n,!1),(n&t.childLanes)===0)return null}else return null}if(e!==null&&t.child!==e.child)throw Error(i(153));if(t.child!==null){for(e=t.child,n=nl(e,e.pendingProps),t.child=n,n.return=t;e.sibling!==null;)e=e.sibling,n=n.sibling=nl(e,e.pendingProps),n.return=t;n.sibling=null}return t.child}function w_(e,t){return(e.lanes&t)!==0||!!((e=e.dependencies)!==null&&vu(e))}function T_(e,t,n){if(e!==null){if(e.memoizedProps!==t.pendingProps)Sg=!0;else{if(!w_(e,n)&&!(t.flags&128))return Sg=!1,function(e,t,n){switch(t.tag){case 3:Ee(t,t.stateNode.containerInfo),pu(t,Eu,e.memoizedState.cache),su();break;case 27:case 5:tt(t);break;case 4:Ee(t,t.stateNode.containerInfo);break;case 10:pu(t,t.type,t.memoizedProps.value);break;case 31:if(t.memoizedState!==null)return t.flags|=128,wf(t),null;break;case 13:var r=t.memoizedState;if(r!==null){if(r.dehydrated!==null)return Cf(t),t.flags|=128,null;r=_u(e,t,n,!1);var i=t.child.childLanes;return r||(n&i)!==0?p_(e,t,n):(Cf(t),(e=C_(e,t,n))===null?null:e.sibling)}Cf(t);break;case 19:if(t.flags&128)return x_(e,t,n);if(i=!!(e.flags&128),r=(n&t.childLanes)!==0,r||=(_u(e,t,n,!1),(n&t.childLanes)!==0),i){if(r)return x_(e,t,n);t.flags|=128}if((i=t.memoizedState)!==null&&(i.rendering=null,i.tail=null,i.lastEffect=null),np(t,tp.current),r)break;return null;case 22:return t.lanes=0,e_(e,t,n,t.pendingProps);case 24:pu(t,Eu,e.memoizedState.cache)}return C_(e,t,n)}(e,t,n);Sg=!!(e.flags&131072)}}else Sg=!1,L&&t.flags&1048576&&xl(t,ml,t.index);switch(t.lanes=0,t.tag){case 16:e:{var r=t.pendingProps;if(e=xd(t.elementType),t.type=e,typeof e==`function`)tl(e)?(r=dg(e,r),t.tag=1,t=c_(null,t,e,r,n)):(t.tag=0,t=s_(null,t,e,r,n));else{if(e!=null){var a=e.$$typeof;if(a===k){t.tag=11,t=wg(null,t,e,r,n);break e}if(a===ae){t.tag=14,t=Tg(null,t,e,r,n);break e}if(a===ne){t.tag=10,t.type=e,t=S_(null,t,n);break e}}throw t=he(e)||e,Error(i(306,t,``))}}return t;case 0:return s_(e,t,t.type,t.pendingProps,n);case 1:return r=t.type,a=dg(r,t.pendingProps),c_(e,t,r,a,n);case 3:e:{if(Ee(t,t.stateNode.containerInfo),e===null)throw Error(i(387));r=t.pendingProps;var o=t.memoizedState;a=o.element,cf(e,t),hf(t,r,null,n);var s=t.memoizedState;if(r=s.cache,pu(t,Eu,r),r!==o.cache&&gu(t,[Eu],n,!0),mf(),r=s.element,o.isDehydrated){if(o={element:r,isDehydrated:!1,cache:s.cache},t.updateQueue.baseState=o,t.memoizedState=o,t.flags&256){t=l_(e,t,r,n);break e}if(r!==a){a=ul(Error(i(424)),t),lu(a),t=l_(e,t,r,n);break e}for(e=(e=t.stateNode.containerInfo).nodeType===9?e.body:e.nodeName===`HTML`?e.ownerDocument.body:e,El=d8(e.firstChild),Tl=t,L=!0,eu=null,tu=!0,n=af(t,null,r,n),t.child=n;n;)n.flags=n.flags&-3|0x8001000,n=n.sibling}else{if(su(),r===a){t=C_(e,t,n);break e}Cg(e,t,r,n)}t=t.child}return t;case 26:return o_(e,t),e===null?(n=w8(t.type,null,t.pendingProps,null))?t.memoizedState=n:L||(t.stateNode=v6(t.type,t.pendingProps,we.current,t)):t.memoizedState=w8(t.type,e.memoizedProps,t.pendingProps,e.memoizedState),null;case 27:return tt(t),e===null&&L&&(r=t.stateNode=h8(t.type,t.pendingProps,we.current),Tl=t,tu=!0,a=El,eb(t.type)?(f8=a,El=d8(r.firstChild)):El=a),Cg(e,t,t.pendingProps.children,n),o_(e,t),e===null&&(t.flags|=4194304),t.child;case 5:return e===null&&L&&((a=r=El)&&((r=a8(r,t.type,t.pendingProps,tu))===null?a=!1:(t.stateNode=r,Tl=t,El=d8(r.firstChild),tu=!1,a=!0)),a||ru(t)),tt(t),a=t.type,o=t.pendingProps,s=e===null?null:e.memoizedProps,r=o.children,y6(a,o)?r=null:s!==null&&y6(a,s)&&(t.flags|=32),t.memoizedState!==null&&(a=gp(e,t,yp,null,null,n),Cx._currentValue=a),o_(e,t),Cg(e,t,r,n),t.child;case 6:return e===null&&L&&((e=n=El)&&((n=o8(n,t.pendingProps,tu))===null?e=!1:(t.stateNode=n,Tl=t,El=null,e=!0)),e||ru(t)),null;case 13:return p_(e,t,n);case 4:return Ee(t,t.stateNode.containerInfo),r=t.pendingProps,e===null?t.child=rf(t,null,r,n):Cg(e,t,r,n),t.child;case 11:return wg(e,t,t.type,t.pendingProps,n);case 7:return r=t.pendingProps,o_(e,t),Cg(e,t,r,n),t.child;case 8:case 12:return Cg(e,t,t.pendingProps.children,n),t.child;case 10:return S_(e,t,n);case 9:return a=t.type._context,r=t.pendingProps.children,yu(t),a=bu(a),r=r(a),t.flags|=1,Cg(e,t,r,n),t.child;case 14:return Tg(e,t,t.type,t.pendingProps,n);case 15:return Eg(e,t,t.type,t.pendingProps,n);case 19:return x_(e,t,n);case 31:return a_(e,t,n);case 22:return e_(e,t,n,t.pendingProps);case 24:return yu(t),r=bu(Eu),e===null?((a=fd())===null&&(a=J,o=ed(),a.pooledCache=o,o.refCount++,o!==null&&(a.pooledCacheLanes|=n),a=o),t.memoizedState={parent:r,cache:a},sf(t),pu(t,Eu,a)):((e.lanes&n)!==0&&(cf(e,t),hf(t,null,null,n),mf()),a=e.memoizedState,o=t.memoizedState,a.parent===r?(r=o.cache,pu(t,Eu,r),r!==a.cache&&gu(t,[Eu],n,!0)):(a={parent:r,cache:r},t.memoizedState=a,t.lanes===0&&(t.memoizedState=t.updateQueue.baseState=a),pu(t,Eu,r))),Cg(e,t,t.pendingProps.children,n),t.child;case 30:return t.stateNode===null&&(t.stateNode={autoName:null,paired:null,clones:null,ref:null}),(r=t.pendingProps).name!=null&&r.name!==`auto`?t.flags|=e===null?18882560:18874368:L&&Sl(t),e!==null&&e.memoizedProps.name!==r.name?t.flags|=4194816:o_(e,t),Cg(e,t,r.children,n),t.child;case 29:throw t.pendingProps}throw Error(i(156,t.tag))}function E_(e){e.flags|=4}function e1(e,t,n,r,i){var a;if((a=!!(e.mode&32))&&(a=n===null?dx(t,r):dx(t,r)&&(r.src!==n.src||r.srcSet!==n.srcSet)),a){if(e.flags|=16777216,(i&335544128)===i){if(e.stateNode.complete)e.flags|=8192;else if(t4())e.flags|=8192;else throw Sd=vd,gd}}else e.flags&=-16777217}function t1(e,t){if(t.type!==`stylesheet`||t.state.loading&4)e.flags&=-16777217;else if(e.flags|=16777216,!fx(t)){if(t4())e.flags|=8192;else throw Sd=vd,gd}}function n1(e,t){t!==null&&(e.flags|=4),e.flags&16384&&(t=e.tag===22?536870912:fn(),e.lanes|=t,Sy|=t)}function r1(e,t){if(!L)switch(e.tailMode){case`visible`:break;case`collapsed`:for(var n=e.tail,r=null;n!==null;)n.alternate!==null&&(r=n),n=n.sibling;r===null?t||e.tail===null?e.tail=null:e.tail.sibling=null:r.sibling=null;break;default:for(t=e.tail,n=null;t!==null;)t.alternate!==null&&(n=t),t=t.sibling;n===null?e.tail=null:n.sibling=null}}function i1(e){var t=e.alternate!==null&&e.alternate.child===e.child,n=0,r=0;if(t)for(var i=e.child;i!==null;)n|=i.lanes|i.childLanes,r|=i.subtreeFlags&0x47f00000,r|=i.flags&0x47f00000,i.return=e,i=i.sibling;else for(i=e.child;i!==null;)n|=i.lanes|i.childLanes,r|=i.subtreeFlags,r|=i.flags,i.return=e,i=i.sibling;return e.subtreeFlags|=r,e.childLanes=n,t}function a1(e,t,n){var r=t.pendingProps;switch(Cl(t),t.tag){case 16:case 15:case 0:case 11:case 7:case 8:case 12:case 9:case 14:case 1:return i1(t),null;case 3:return n=t.stateNode,r=null,e!==null&&(r=e.memoizedState.cache),t.memoizedState.cache!==r&&(t.flags|=2048),mu(Eu),et(),n.pendingContext&&(n.context=n.pendingContext,n.pendingContext=null),(e===null||e.child===null)&&(ou(t)?E_(t):e===null||e.memoizedState.isDehydrated&&!(t.flags&256)||(t.flags|=1024,cu())),i1(t),null;case 26:var a=t.type,o=t.memoizedState;return e===null?(E_(t),o===null?(i1(t),e1(t,a,null,r,n)):(i1(t),t1(t,o))):o?o===e.memoizedState?(i1(t),t.flags&=-16777217):(E_(t),i1(t),t1(t,o)):((e=e.memoizedProps)!==r&&E_(t),i1(t),e1(t,a,e,r,n)),null;case 27:if(nt(t),n=we.current,a=t.type,e!==null&&t.stateNode!=null)e.memoizedProps!==r&&E_(t);else{if(!r){if(t.stateNode===null)throw Error(i(166));return i1(t),t.subtreeFlags&=-33554433,null}e=M.current,ou(t)?iu(t,e):(e=h8(a,r,n),t.stateNode=e,E_(t))}return i1(t),t.subtreeFlags&=-33554433,null;case 5:if(nt(t),a=t.type,e!==null&&t.stateNode!=null)e.memoizedProps!==r&&E_(t);else{if(!r){if(t.stateNode===null)throw Error(i(166));return i1(t),t.subtreeFlags&=-33554433,null}if(o=M.current,ou(t))iu(t,o);else{var s=h6(we.current);switch(o){case 1:o=s.createElementNS(`http://www.w3.org/2000/svg`,a);break;case 2:o=s.createElementNS(`http://www.w3.org/1998/Math/MathML`,a);break;default:switch(a){case`svg`:o=s.createElementNS(`http://www.w3.org/2000/svg`,a);break;case`math`:o=s.createElementNS(`http://www.w3.org/1998/Math/MathML`,a);break;case`script`:o=s.createElement(`div`),o.innerHTML=`<script><\/script>`,o=o.removeChild(o.firstChild);break;case`select`:o=typeof r.is==`string`?s.createElement(`select`,{is:r.is}):s.createElement(`select`),r.multiple?o.multiple=!0:r.size&&(o.size=r.size);break;default:o=typeof r.is==`string`?s.createElement(a,{is:r.is}):s.createElement(a)}}o[Sn]=t,o[Cn]=r;e:for(s=t.child;s!==null;){if(s.tag===5||s.tag===6)o.appendChild(s.stateNode);else if(s.tag!==4&&s.tag!==27&&s.child!==null){s.child.return=s,s=s.child;continue}if(s===t)break;for(;s.sibling===null;){if(s.return===null||s.return===t)break e;s=s.return}s.sibling.return=s.return,s=s.sibling}switch(t.stateNode=o,l6(o,a,r),a){case`button`:case`input`:case`select`:case`textarea`:r=!!r.autoFocus;break;case`img`:r=!0;break;default:r=!1}r&&E_(t)}}return i1(t),t.subtreeFlags&=-33554433,e1(t,t.type,e===null?null:e.memoizedProps,t.pendingProps,n),null;case 6:if(e&&t.stateNode!=null)e.memoizedProps!==r&&E_(t);else{if(typeof r!=`string`&&t.stateNode===null)throw Error(i(166));if(e=we.current,ou(t)){if(e=t.stateNode,n=t.memoizedProps,r=null,(a=Tl)!==null)switch(a.tag){case 27:case 5:r=a.memoizedProps}e[Sn]=t,(e=!!(e.nodeValue===n||r!==null&&!0===r.suppressHydrationWarning||s6(e.nodeValue,n)))||ru(t,!0)}else e=h6(e).createTextNode(r),e[Sn]=t,t.stateNode=e}return i1(t),null;case 31:if(n=t.memoizedState,e===null||e.memoizedState!==null){if(r=ou(t),n!==null){if(e===null){if(!r)throw Error(i(318));if(e=t.memoizedState,!(e=e===null?null:e.dehydrated))throw Error(i(557));e[Sn]=t}else su(),!(t.flags&128)&&(t.memoizedState=null),t.flags|=4;i1(t),e=!1}else n=cu(),e!==null&&e.memoizedState!==null&&(e.memoizedState.hydrationErrors=n),e=!0;if(!e)return t.flags&256?(ep(t),t):(ep(t),null);if(t.flags&128)throw Error(i(558))}return i1(t),null;case 13:if(r=t.memoizedState,e===null||e.memoizedState!==null&&e.memoizedState.dehydrated!==null){if(a=ou(t),r!==null&&r.dehydrated!==null){if(e===null){if(!a)throw Error(i(318));if(a=t.memoizedState,!(a=a===null?null:a.dehydrated))throw Error(i(317));a[Sn]=t}else su(),!(t.flags&128)&&(t.memoizedState=null),t.flags|=4;i1(t),a=!1}else a=cu(),e!==null&&e.memoizedState!==null&&(e.memoizedState.hydrationErrors=a),a=!0;if(!a)return t.flags&256?(ep(t),t):(ep(t),null)}return ep(t),t.flags&128?(t.lanes=n,t):(n=r!==null,e=e!==null&&e.memoizedState!==null,n&&(r=t.child,a=null,r.alternate!==null&&r.alternate.memoizedState!==null&&r.alternate.memoizedState.cachePool!==null&&(a=r.alternate.memoizedState.cachePool.pool),o=null,r.memoizedState!==null&&r.memoizedState.cachePool!==null&&(o=r.memoizedState.cachePool.pool),o!==a&&(r.flags|=2048)),n!==e&&n&&(t.child.flags|=8192),n1(t,t.updateQueue),i1(t),null);case 4:return et(),e===null&&w3(t.stateNode.containerInfo),t.flags|=67108864,i1(t),null;case 10:return mu(t.type),i1(t),null;case 19:if(rp(t),(r=t.memoizedState)===null)return i1(t),null;if(a=!!(t.flags&128),(o=r.rendering)===null){if(a)r1(r,!1);else{if(_y!==0||e!==null&&e.flags&128)for(e=t.child;e!==null;){if((o=ip(e))!==null){for(t.flags|=128,r1(r,!1),e=o.updateQueue,t.updateQueue=e,n1(t,e),t.subtreeFlags=0,e=n,n=t.child;n!==null;)rl(n,e),n=n.sibling;return np(t,tp.current&1|2),L&&bl(t,r.treeForkCount),t.child}e=e.sibling}r.tail!==null&&ht()>t2&&(t.flags|=128,a=!0,r1(r,!1),t.lanes=4194304)}}else{if(!a){if((e=ip(o))!==null){if(t.flags|=128,a=!0,e=e.updateQueue,t.updateQueue=e,n1(t,e),r1(r,!0),r.tail===null&&r.tailMode!==`collapsed`&&r.tailMode!==`visible`&&!o.alternate&&!L)return i1(t),null}else 2*ht()-r.renderingStartTime>t2&&n!==536870912&&(t.flags|=128,a=!0,r1(r,!1),t.lanes=4194304)}r.isBackwards?(o.sibling=t.child,t.child=o):((e=r.last)===null?t.child=o:e.sibling=o,r.last=o)}if(r.tail!==null){e=r.tail;e:{for(n=e;n!==null;){if(n.alternate!==null){n=!1;break e}n=n.sibling}n=!0}return r.rendering=e,r.tail=e.sibling,r.renderingStartTime=ht(),e.sibling=null,o=tp.current,o=a?o&1|2:o&1,r.tailMode===`visible`||r.tailMode===`collapsed`||!n||L?np(t,o):(n=o,Se(z,t),Se(tp,n),B===null&&(B=t)),L&&bl(t,r.treeForkCount),e}return i1(t),null;case 22:case 23:return ep(t),Sf(),r=t.memoizedState!==null,e===null?r&&(t.flags|=8192):e.memoizedState!==null!==r&&(t.flags|=8192),r?n&536870912&&!(t.flags&128)&&(i1(t),t.subtreeFlags&6&&(t.flags|=8192)):i1(t),(n=t.updateQueue)!==null&&n1(t,n.retryQueue),n=null,e!==null&&e.memoizedState!==null&&e.memoizedState.cachePool!==null&&(n=e.memoizedState.cachePool.pool),r=null,t.memoizedState!==null&&t.memoizedState.cachePool!==null&&(r=t.memoizedState.cachePool.pool),r!==n&&(t.flags|=2048),e!==null&&xe(dd),null;case 24:return n=null,e!==null&&(n=e.memoizedState.cache),t.memoizedState.cache!==n&&(t.flags|=2048),mu(Eu),i1(t),null;case 25:return null;case 30:return t.flags|=33554432,i1(t),null}throw Error(i(156,t.tag))}function o1(e,t){switch(Cl(t),t.tag){case 1:return(e=t.flags)&65536?(t.flags=e&-65537|128,t):null;case 3:return mu(Eu),et(),(e=t.flags)&65536&&!(e&128)?(t.flags=e&-65537|128,t):null;case 26:case 27:case 5:return nt(t),null;case 31:if(t.memoizedState!==null){if(ep(t),t.alternate===null)throw Error(i(340));su()}return(e=t.flags)&65536?(t.flags=e&-65537|128,t):null;case 13:if(ep(t),(e=t.memoizedState)!==null&&e.dehydrated!==null){if(t.alternate===null)throw Error(i(340));su()}return(e=t.flags)&65536?(t.flags=e&-65537|128,t):null;case 19:return rp(t),(e=t.flags)&65536?(t.flags=e&-65537|128,(e=t.memoizedState)!==null&&(e.rendering=null,e.tail=null),t.flags|=4,t):null;case 4:return et(),null;case 10:return mu(t.type),null;case 22:case 23:return ep(t),Sf(),e!==null&&xe(dd),(e=t.flags)&65536?(t.flags=e&-65537|128,t):null;case 24:return mu(Eu),null;default:return null}}function s1(e,t){switch(Cl(t),t.tag){case 3:mu(Eu),et();break;case 26:case 27:case 5:nt(t);break;case 4:et();break;case 31:t.memoizedState!==null&&ep(t);break;case 13:ep(t);break;case 19:rp(t);break;case 10:mu(t.type);break;case 22:case 23:ep(t),Sf(),e!==null&&xe(dd);break;case 24:mu(Eu)}}function c1(e,t){try{var n=t.updateQueue,r=n===null?null:n.lastEffect;if(r!==null){var i=r.next;n=i;do{if((n.tag&e)===e){r=void 0;var a=n.create,o=n.inst;r=a(),o.destroy=r}n=n.next}while(n!==i)}}catch(e){C4(t,t.return,e)}}function l1(e,t,n){try{var r=t.updateQueue,i=r===null?null:r.lastEffect;if(i!==null){var a=i.next;r=a;do{if((r.tag&e)===e){var o=r.inst,s=o.destroy;if(s!==void 0){o.destroy=void 0,i=t;var c=n,l=s;try{l()}catch(e){C4(i,c,e)}}}r=r.next}while(r!==a)}}catch(e){C4(t,t.return,e)}}function u1(e){var t=e.updateQueue;if(t!==null){var n=e.stateNode;try{_f(t,n)}catch(t){C4(e,e.return,t)}}}function d1(e,t,n){n.props=dg(e.type,e.memoizedProps),n.state=e.memoizedState;try{n.componentWillUnmount()}catch(n){C4(e,t,n)}}function G(e,t){try{var n=e.ref;if(n!==null){switch(e.tag){case 26:case 27:case 5:var r=e.stateNode;break;case 30:var i=e.stateNode,a=fc(e.memoizedProps,i);(i.ref===null||i.ref.name!==a)&&(i.ref=db(a)),r=i.ref;break;case 7:if(e.stateNode===null){var o=new fb(e);u(e.child,!1,e8,o,void 0,void 0),e.stateNode=o}r=e.stateNode;break;default:r=e.stateNode}typeof n==`function`?e.refCleanup=n(r):n.current=r}}catch(n){C4(e,t,n)}}function f1(e,t){var n=e.ref,r=e.refCleanup;if(n!==null){if(typeof r==`function`)try{r()}catch(n){C4(e,t,n)}finally{e.refCleanup=null,(e=e.alternate)!=null&&(e.refCleanup=null)}else if(typeof n==`function`)try{n(null)}catch(n){C4(e,t,n)}else n.current=null}}function p1(e,t){if((e.tag===5||e.tag===27||e.tag===6)&&e.alternate===null&&t!==null)for(var n=0;n<t.length;n++)n8(e.stateNode,t[n])}function m1(e){for(var t=e.return;t!==null&&(_1(t)&&n8(e.stateNode,t.stateNode),!g1(t));)t=t.return}function h1(e){for(var t=e.return;t!==null&&(_1(t)&&r8(e.stateNode,t.stateNode),!g1(t));)t=t.return}function g1(e){return e.tag===5||e.tag===3||e.tag===27}function _1(e){return e&&e.tag===7&&e.stateNode!==null}function v1(e){var t=e.type,n=e.memoizedProps,r=e.stateNode;try{switch(t){case`button`:case`input`:case`select`:case`textarea`:n.autoFocus&&r.focus();break;case`img`:n.src?r.src=n.src:n.srcSet&&(r.srcset=n.srcSet)}}catch(t){C4(e,e.return,t)}}function y1(e,t,n){try{var r=e.stateNode;d6(r,e.type,n,t),r[Cn]=t}catch(t){C4(e,e.return,t)}}function b1(e){return e.tag===5||e.tag===3||e.tag===26||e.tag===27&&eb(e.type)||e.tag===4}function x1(e){e:for(;;){for(;e.sibling===null;){if(e.return===null||b1(e.return))return null;e=e.return}for(e.sibling.return=e.return,e=e.sibling;e.tag!==5&&e.tag!==6&&e.tag!==18;){if(e.tag===27&&eb(e.type)||e.flags&2||e.child===null||e.tag===4)continue e;e.child.return=e,e=e.child}if(!(e.flags&2))return e.stateNode}}function S1(e,t,n,r){var i=e.tag;if(i===5||i===6)i=e.stateNode,t?(n.nodeType===9?n.body:n.nodeName===`HTML`?n.ownerDocument.body:n).insertBefore(i,t):((t=n.nodeType===9?n.body:n.nodeName===`HTML`?n.ownerDocument.body:n).appendChild(i),(n=n._reactRootContainer)!=null||t.onclick!==null||(t.onclick=hi)),p1(e,r),P=!0;else if(i!==4&&(i===27&&(p1(e,r),r=null,eb(e.type)&&(n=e.stateNode,t=null)),(e=e.child)!==null))for(S1(e,t,n,r),e=e.sibling;e!==null;)S1(e,t,n,r),e=e.sibling}function C1(e,t,n,r){var i=e.tag;if(i===5||i===6)i=e.stateNode,t?n.insertBefore(i,t):n.appendChild(i),p1(e,r),P=!0;else if(i!==4&&(i===27&&(p1(e,r),r=null,eb(e.type)&&(n=e.stateNode)),(e=e.child)!==null))for(C1(e,t,n,r),e=e.sibling;e!==null;)C1(e,t,n,r),e=e.sibling}function w1(e){var t=e.stateNode,n=e.memoizedProps;try{for(var r=e.type,i=t.attributes;i.length;)t.removeAttributeNode(i[0]);l6(t,r,n),t[Sn]=e,t[Cn]=n}catch(t){C4(e,e.return,t)}}var T1=!1,E1=null;function e0(e){(e.tag===30||e.subtreeFlags&33554432)&&(T1=!0)}var t0=null;function n0(){var e=t0;return t0=null,e}var r0=0;function i0(e,t,n,r,i){return r0=0,a0(e.child,t,n,r,i)}function a0(e,t,n,r,i){for(var a=!1;e!==null;){if(e.tag===5){var o=e.stateNode;if(r!==null){var s=ob(o);r.push(s),s.view&&(a=!0)}else a||ob(o).view&&(a=!0);T1=!0,rb(o,r0===0?t:t+`_`+r0,n),r0++}else e.tag===22&&e.memoizedState!==null||e.tag===30&&i||a0(e.child,t,n,r,i)&&(a=!0);e=e.sibling}return a}function o0(e,t){for(;e!==null;)e.tag===5?ib(e.stateNode,e.memoizedProps):e.tag===22&&e.memoizedState!==null||e.tag===30&&t||o0(e.child,t),e=e.sibling}function s0(e){if(e.subtreeFlags&18874368)for(e=e.child;e!==null;){if((e.tag!==22||e.memoizedState===null)&&(s0(e),e.tag===30&&e.flags&18874368&&e.stateNode.paired)){var t=e.memoizedProps;if(t.name==null||t.name===`auto`)throw Error(i(544));var n=t.name;(t=mc(t.default,t.share))!==`none`&&(i0(e,n,t,null,!1)||o0(e.child,!1))}e=e.sibling}}function c0(e,t){if(e.tag===30){var n=e.stateNode,r=e.memoizedProps,i=fc(r,n),a=mc(r.default,n.paired?r.share:r.enter);a===`none`?s0(e):i0(e,i,a,null,!1)?(s0(e),n.paired||t||v2(e,r.onEnter)):o0(e.child,!1)}else if(e.subtreeFlags&33554432)for(e=e.child;e!==null;)c0(e,t),e=e.sibling;else s0(e)}function l0(e){if(E1!==null&&E1.size!==0){var t=E1;if(e.subtreeFlags&18874368)for(e=e.child;e!==null;){if(e.tag!==22||e.memoizedState===null){if(e.tag===30&&e.flags&18874368){var n=e.memoizedProps,r=n.name;if(r!=null&&r!==`auto`){var i=t.get(r);if(i!==void 0){var a=mc(n.default,n.share);if(a!==`none`&&(i0(e,r,a,null,!1)?(a=e.stateNode,i.paired=a,a.paired=i,v2(e,n.onShare)):o0(e.child,!1)),t.delete(r),t.size===0)break}}}l0(e)}e=e.sibling}}}function u0(e){if(e.tag===30){var t=e.memoizedProps,n=fc(t,e.stateNode),r=E1===null?void 0:E1.get(n),i=mc(t.default,r===void 0?t.exit:t.share);i!==`none`&&(i0(e,n,i,null,!1)?r===void 0?v2(e,t.onExit):(i=e.stateNode,r.paired=i,i.paired=r,E1.delete(n),v2(e,t.onShare)):o0(e.child,!1)),E1!==null&&l0(e)}else if(e.subtreeFlags&33554432)for(e=e.child;e!==null;)u0(e),e=e.sibling;else E1!==null&&l0(e)}function d0(e){for(e=e.child;e!==null;){if(e.tag===30){var t=e.memoizedProps,n=fc(t,e.stateNode);t=mc(t.default,t.update),e.flags&=-5,t!==`none`&&i0(e,n,t,e.memoizedState=[],!1)}else e.subtreeFlags&33554432&&d0(e);e=e.sibling}}function f0(e){if(e.subtreeFlags&18874368)for(e=e.child;e!==null;){if(e.tag!==22||e.memoizedState===null){if(e.tag===30&&e.flags&18874368){var t=e.stateNode;t.paired!==null&&(t.paired=null,o0(e.child,!1))}f0(e)}e=e.sibling}}function p0(e){if(e.tag===30)e.stateNode.paired=null,o0(e.child,!1),f0(e);else if(e.subtreeFlags&33554432)for(e=e.child;e!==null;)p0(e),e=e.sibling;else f0(e)}function m0(e){for(e=e.child;e!==null;)e.tag===30?o0(e.child,!1):e.subtreeFlags&33554432&&m0(e),e=e.sibling}function h0(e,t,n,r,i,a,o){for(var s=!1;t!==null;){if(t.tag===5){var c=t.stateNode;if(a!==null&&r0<a.length){var l=a[r0],u=ob(c);(l.view||u.view)&&(s=!0);var d;if(d=!(e.flags&4)){if(u.clip)d=!0;else{d=l.rect;var f=u.rect;d=d.y!==f.y||d.x!==f.x||d.height!==f.height||d.width!==f.width}}d&&(e.flags|=4),u.abs?u=!l.abs:(l=l.rect,u=u.rect,u=l.height!==u.height||l.width!==u.width),u&&(e.flags|=32)}else e.flags|=32;e.flags&4&&rb(c,r0===0?n:n+`_`+r0,i),s&&e.flags&4||(t0===null&&(t0=[]),t0.push(c,r0===0?r:r+`_`+r0,t.memoizedProps)),r0++}else(t.tag!==22||t.memoizedState===null)&&(t.tag===30&&o?e.flags|=t.flags&32:h0(e,t.child,n,r,i,a,o)&&(s=!0));t=t.sibling}return s}function g0(e,t){for(e=e.child;e!==null;){if(e.tag===30){var n=e.memoizedProps,r=e.stateNode,i=fc(n,r),a=mc(n.default,n.update);if(t){r=r.clones;var o=r===null?null:r.map(sb)}else o=e.memoizedState,e.memoizedState=null;r=e;var s=e.child;r0=0,i=h0(r,s,i,i,a,o,!1),e.flags&4&&i&&(t||v2(e,n.onUpdate))}else e.subtreeFlags&33554432&&g0(e,t);e=e.sibling}}var _0=!1,K=!1,v0=!1,y0=!1,b0=typeof WeakSet==`function`?WeakSet:Set,x0=null,S0=!1,C0=!1,w0=!1,T0=!1;function E0(e,t,n){if(e=e.containerInfo,p6=r5,e=hs(e),gs(e)){if(`selectionStart`in e)var r={start:e.selectionStart,end:e.selectionEnd};else e:{r=(r=e.ownerDocument)&&r.defaultView||window;var i=r.getSelection&&r.getSelection();if(i&&i.rangeCount!==0){r=i.anchorNode;var a=i.anchorOffset,o=i.focusNode;i=i.focusOffset;try{r.nodeType,o.nodeType}catch{r=null;break e}var s=0,c=-1,l=-1,u=0,d=0,f=e,p=null;t:for(;;){for(var m;f!==r||a!==0&&f.nodeType!==3||(c=s+a),f!==o||i!==0&&f.nodeType!==3||(l=s+i),f.nodeType===3&&(s+=f.nodeValue.length),(m=f.firstChild)!==null;)p=f,f=m;for(;;){if(f===e)break t;if(p===r&&++u===a&&(c=s),p===o&&++d===i&&(l=s),(m=f.nextSibling)!==null)break;f=p,p=f.parentNode}f=m}r=c===-1||l===-1?null:{start:c,end:l}}else r=null}r||={start:0,end:0}}else r=null;for(m6={focusedElem:e,selectionRange:r},r5=!1,n=(n&335544064)===n,x0=t,t=n?9270:1024;x0!==null;){if(e=x0,n&&(r=e.deletions)!==null)for(a=0;a<r.length;a++)n&&u0(r[a]);if(e.alternate===null&&e.flags&2)n&&e0(e),ev(n);else{if(e.tag===22){if(r=e.alternate,e.memoizedState!==null){r!==null&&r.memoizedState===null&&n&&u0(r),ev(n);continue}if(r!==null&&r.memoizedState!==null){n&&e0(e),ev(n);continue}}r=e.child,(e.subtreeFlags&t)!==0&&r!==null?(r.return=e,x0=r):(n&&d0(e),ev(n))}}E1=null}function ev(e){for(;x0!==null;){var t=x0,n=e,r=t.alternate,a=t.flags;switch(t.tag){case 0:case 11:case 15:break;case 1:if(a&1024&&r!==null){n=void 0,a=r.memoizedProps,r=r.memoizedState;var o=t.stateNode;try{var s=dg(t.type,a);n=o.getSnapshotBeforeUpdate(s,r),o.__reactInternalSnapshotBeforeUpdate=n}catch(e){C4(t,t.return,e)}}break;case 3:if(a&1024){if(r=t.stateNode.containerInfo,(n=r.nodeType)===9)i8(r);else if(n===1)switch(r.nodeName){case`HEAD`:case`HTML`:case`BODY`:i8(r);break;default:r.textContent=``}}break;case 5:case 26:case 27:case 6:case 4:case 17:break;case 30:n&&r!==null&&(n=fc(r.memoizedProps,r.stateNode),a=t.memoizedProps,(a=mc(a.default,a.update))!==`none`&&i0(r,n,a,r.memoizedState=[],!0));break;default:if(a&1024)throw Error(i(163))}if((r=t.sibling)!==null){r.return=t.return,x0=r;break}x0=t.return}}function tv(e,t,n){var r=n.flags;switch(n.tag){case 0:case 11:case 15:bv(e,n),r&4&&c1(5,n);break;case 1:if(bv(e,n),r&4){if(e=n.stateNode,t===null)try{e.componentDidMount()}catch(e){C4(n,n.return,e)}else{var i=dg(n.type,t.memoizedProps);t=t.memoizedState;try{e.componentDidUpdate(i,t,e.__reactInternalSnapshotBeforeUpdate)}catch(e){C4(n,n.return,e)}}}r&64&&u1(n),r&512&&G(n,n.return);break;case 3:if(bv(e,n),r&64&&(e=n.updateQueue)!==null){if(t=null,n.child!==null)switch(n.child.tag){case 27:case 5:case 1:t=n.child.stateNode}try{_f(e,t)}catch(e){C4(n,n.return,e)}}break;case 27:t===null&&r&4&&w1(n);case 26:case 5:bv(e,n),t===null&&r&4&&v1(n),r&512&&G(n,n.return);break;case 12:bv(e,n);break;case 31:bv(e,n),r&4&&uv(e,n);break;case 13:bv(e,n),r&4&&dv(e,n),r&64&&(e=n.memoizedState)!==null&&(e=e.dehydrated)!==null&&(n=e3.bind(null,n),u8(e,n));break;case 22:if(!(r=n.memoizedState!==null||_0)){var a=t!==null&&t.memoizedState!==null||K;t=_0,i=K,_0=r,(K=a)&&!i?(r=2,n.subtreeFlags&8772&&(r|=1),Sv(e,n,r)):bv(e,n),_0=t,K=i}break;case 30:bv(e,n),r&512&&G(n,n.return);break;case 7:r&512&&G(n,n.return);default:bv(e,n)}}function nv(e,t){for(e=e.child;e!==null;)rv(e,t),e=e.sibling}function rv(e,t){switch(e.tag){case 5:case 26:try{var n=e.stateNode;if(t){var r=n.style;typeof r.setProperty==`function`?r.setProperty(`display`,`none`,`important`):r.display=`none`}else{var i=e.stateNode,a=e.memoizedProps.style,o=a!=null&&a.hasOwnProperty(`display`)?a.display:null;i.style.display=o==null||typeof o==`boolean`?``:(``+o).trim()}}catch(t){C4(e,e.return,t)}iv(e,t);break;case 6:try{e.stateNode.nodeValue=t?``:e.memoizedProps,P=!0}catch(t){C4(e,e.return,t)}break;case 18:try{var s=e.stateNode;t?nb(s,!0):nb(e.stateNode,!1)}catch(t){C4(e,e.return,t)}break;case 22:case 23:e.memoizedState===null&&nv(e,t);break;default:nv(e,t)}}function iv(e,t){if(e.subtreeFlags&67108864)for(e=e.child;e!==null;){e:{var n=e,r=t;switch(n.tag){case 4:rv(n,r);break e;case 22:n.memoizedState===null&&iv(n,r);break e;default:iv(n,r)}}e=e.sibling}}function av(e){var t=e.alternate;t!==null&&(e.alternate=null,av(t)),e.child=null,e.deletions=null,e.sibling=null,e.tag===5&&(t=e.stateNode)!==null&&ir(t),e.stateNode=null,e.return=null,e.dependencies=null,e.memoizedProps=null,e.memoizedState=null,e.pendingProps=null,e.stateNode=null,e.updateQueue=null}var ov=null,sv=!1;function cv(e,t,n){for(n=n.child;n!==null;)lv(e,t,n),n=n.sibling}function lv(e,t,n){if(Tt&&typeof Tt.onCommitFiberUnmount==`function`)try{Tt.onCommitFiberUnmount(wt,n)}catch{}switch(n.tag){case 26:K||f1(n,t),cv(e,t,n),n.memoizedState?n.memoizedState.count--:n.stateNode&&!K&&(n=n.stateNode).parentNode.removeChild(n);break;case 27:K||f1(n,t),h1(n);var r=ov,i=sv;eb(n.type)&&(ov=n.stateNode,sv=!1),cv(e,t,n),g8(n.stateNode,n.type,n.memoizedProps),ov=r,sv=i;break;case 5:K||f1(n,t),h1(n);case 6:if(n.tag===6&&h1(n),r=ov,i=sv,ov=null,cv(e,t,n),ov=r,sv=i,ov!==null){if(sv)try{(ov.nodeType===9?ov.body:ov.nodeName===`HTML`?ov.ownerDocument.body:ov).removeChild(n.stateNode),P=!0}catch(e){C4(n,t,e)}else try{ov.removeChild(n.stateNode),P=!0}catch(e){C4(n,t,e)}}break;case 18:ov!==null&&(sv?(e=ov,tb(e.nodeType===9?e.body:e.nodeName===`HTML`?e.ownerDocument.body:e,n.stateNode),t7(e)):tb(ov,n.stateNode));break;case 4:r=ov,i=sv,ov=n.stateNode.containerInfo,sv=!0,cv(e,t,n),ov=r,sv=i;break;case 0:case 11:case 14:case 15:l1(2,n,t),K||l1(4,n,t),cv(e,t,n);break;case 1:K||(f1(n,t),typeof(r=n.stateNode).componentWillUnmount==`function`&&d1(n,t,r)),cv(e,t,n);break;case 21:cv(e,t,n);break;case 22:K=(r=K)||n.memoizedState!==null,cv(e,t,n),K=r;break;case 30:f1(n,t),cv(e,t,n);break;case 7:K||f1(n,t),cv(e,t,n);break;default:cv(e,t,n)}}function uv(e,t){if(t.memoizedState===null&&(e=t.alternate)!==null&&(e=e.memoizedState)!==null){e=e.dehydrated;try{t7(e)}catch(e){C4(t,t.return,e)}}}function dv(e,t){if(t.memoizedState===null&&(e=t.alternate)!==null&&(e=e.memoizedState)!==null&&(e=e.dehydrated)!==null)try{t7(e)}catch(e){C4(t,t.return,e)}}function fv(e,t){var n=function(e){switch(e.tag){case 31:case 13:case 19:var t=e.stateNode;return t===null&&(t=e.stateNode=new b0),t;case 22:return e=e.stateNode,(t=e._retryCache)===null&&(t=e._retryCache=new b0),t;default:throw Error(i(435,e.tag))}}(e);t.forEach(function(t){if(!n.has(t)){n.add(t);var r=t3.bind(null,e,t);t.then(r,r)}})}function pv(e,t,n){var r=t.deletions;if(r!==null)for(var a=0;a<r.length;a++){var o=r[a],s=e,c=t,l=c;e:for(;l!==null;){switch(l.tag){case 27:if(eb(l.type)){ov=l.stateNode,sv=!1;break e}break;case 5:ov=l.stateNode,sv=!1;break e;case 3:case 4:ov=l.stateNode.containerInfo,sv=!0;break e}l=l.return}if(ov===null)throw Error(i(160));lv(s,c,o),ov=null,sv=!1,(s=o.alternate)!==null&&(s.return=null),o.return=null}if(t.subtreeFlags&13886)for(t=t.child;t!==null;)hv(t,e,n),t=t.sibling}var mv=null;function hv(e,t,n){var r=e.alternate,a=e.flags;switch(e.tag){case 0:case 11:case 14:case 15:if(a&4&&(r=e.updateQueue,(r=r===null?null:r.events)!==null))for(var o=0;o<r.length;o++){var s=r[o];s.ref.impl=s.nextImpl}pv(t,e,n),gv(e),a&4&&(l1(3,e,e.return),c1(3,e),l1(5,e,e.return));break;case 1:pv(t,e,n),gv(e),a&512&&(K||r===null||f1(r,r.return)),a&64&&_0&&(e=e.updateQueue)!==null&&(t=e.callbacks)!==null&&(n=e.shared.hiddenCallbacks,e.shared.hiddenCallbacks=n===null?t:n.concat(t));break;case 26:if(o=mv,pv(t,e,n),gv(e),a&512&&(K||r===null||f1(r,r.return)),a&4){if(a=r===null?null:r.memoizedState,n=e.memoizedState,r===null){if(n===null){if(e.stateNode===null){if(_0)e.stateNode=v6(e.type,e.memoizedProps,t.containerInfo,e);else{e:{t=e.type,n=e.memoizedProps,a=o.ownerDocument||o;t:switch(t){case`title`:(!(r=a.getElementsByTagName(`title`)[0])||r[nr]||r[Sn]||r.namespaceURI===`http://www.w3.org/2000/svg`||r.hasAttribute(`itemprop`))&&(r=a.createElement(t),a.head.insertBefore(r,a.querySelector(`head > title`))),l6(r,t,n),r[Sn]=e,lr(r),t=r;break e;case`link`:if(o=lx(`link`,`href`,a).get(t+(n.href||``))){for(s=0;s<o.length;s++)if((r=o[s]).getAttribute(`href`)===(n.href==null||n.href===``?null:n.href)&&r.getAttribute(`rel`)===(n.rel==null?null:n.rel)&&r.getAttribute(`title`)===(n.title==null?null:n.title)&&r.getAttribute(`crossorigin`)===(n.crossOrigin==null?null:n.crossOrigin)){o.splice(s,1);break t}}r=a.createElement(t),l6(r,t,n),a.head.appendChild(r);break;case`meta`:if(o=lx(`meta`,`content`,a).get(t+(n.content||``))){for(s=0;s<o.length;s++)if((r=o[s]).getAttribute(`content`)===(n.content==null?null:``+n.content)&&r.getAttribute(`name`)===(n.name==null?null:n.name)&&r.getAttribute(`property`)===(n.property==null?null:n.property)&&r.getAttribute(`http-equiv`)===(n.httpEquiv==null?null:n.httpEquiv)&&r.getAttribute(`charset`)===(n.charSet==null?null:n.charSet)){o.splice(s,1);break t}}r=a.createElement(t),l6(r,t,n),a.head.appendChild(r);break;default:throw Error(i(468,t))}r[Sn]=e,lr(r),t=r}e.stateNode=t}}else _0||ux(o,e.type,e.stateNode)}else e.stateNode=ix(o,n,e.memoizedProps)}else a===n?n===null&&e.stateNode!==null&&y1(e,e.memoizedProps,r.memoizedProps):(a===null?(t=r.stateNode)===null||K||t.parentNode.removeChild(t):a.count--,n===null?_0||ux(o,e.type,e.stateNode):ix(o,n,e.memoizedProps))}break;case 27:pv(t,e,n),gv(e),a&512&&(K||r===null||f1(r,r.return)),r!==null&&a&4&&y1(e,e.memoizedProps,r.memoizedProps);break;case 5:if(o=v0,v0=!1,pv(t,e,n),v0=o,gv(e),a&512&&(K||r===null||f1(r,r.return)),e.flags&32){t=e.stateNode;try{si(t,``),P=!0}catch(t){C4(e,e.return,t)}}a&4&&e.stateNode!=null&&(t=e.memoizedProps,y1(e,t,r===null?t:r.memoizedProps)),a&1024&&(y0=!0);break;case 6:if(pv(t,e,n),gv(e),a&4){if(e.stateNode===null)throw Error(i(162));t=e.memoizedProps,n=e.stateNode;try{n.nodeValue=t,P=!0}catch(t){C4(e,e.return,t)}}break;case 3:if(P=!1,cx=null,o=mv,mv=b8(t.containerInfo),pv(t,e,n),mv=o,gv(e),a&4&&r!==null&&r.memoizedState.isDehydrated)try{t7(t.containerInfo)}catch(t){C4(e,e.return,t)}y0&&(y0=!1,_v(e)),P=!1;break;case 4:a=v0,v0=_0,r=vr(),o=mv,mv=b8(e.stateNode.containerInfo),pv(t,e,n),gv(e),mv=o,P&&C0&&(w0=!0),P=r,v0=a;break;case 12:pv(t,e,n),gv(e);break;case 31:pv(t,e,n),gv(e),a&4&&(t=e.updateQueue)!==null&&(e.updateQueue=null,fv(e,t));break;case 13:pv(t,e,n),gv(e),e.child.flags&8192&&e.memoizedState!==null!=(r!==null&&r.memoizedState!==null)&&(Ey=ht()),a&4&&(t=e.updateQueue)!==null&&(e.updateQueue=null,fv(e,t));break;case 22:o=e.memoizedState!==null,s=r!==null&&r.memoizedState!==null;var c=_0,l=K,u=v0;_0=c||o,v0=u||o,K=l||s,pv(t,e,n),K=l,v0=u,_0=c,gv(e),a&8192&&(t=e.stateNode,t._visibility=o?t._visibility&-2:t._visibility|1,!o||r===null||s||_0||K||(t=s||K,n=_0,r=K,_0=o||_0,K=t,xv(e,2),_0=n,K=r),!o&&v0||nv(e,o)),a&4&&(t=e.updateQueue)!==null&&(n=t.retryQueue)!==null&&(t.retryQueue=null,fv(e,n));break;case 19:pv(t,e,n),gv(e),a&4&&(t=e.updateQueue)!==null&&(e.updateQueue=null,fv(e,t));break;case 30:a&512&&(K||r===null||f1(r,r.return)),a=vr(),o=C0,s=(n&335544064)===n,c=e.memoizedProps,C0=s&&mc(c.default,c.update)!==`none`,pv(t,e,n),gv(e),s&&r!==null&&P&&(e.flags|=4),C0=o,P=a;break;case 21:break;case 7:a&512&&(K||r===null||f1(r,r.return)),r&&r.stateNode!==null&&(r.stateNode._fragmentFiber=e);default:pv(t,e,n),gv(e)}}function gv(e){var t=e.flags;if(t&2){try{for(var n,r=e.return;r!==null;){if(b1(r)){n=r;break}r=r.return}r=null;for(var a=e.return;a!==null;){if(_1(a)){var o=a.stateNode;r===null?r=[o]:r.push(o)}if(g1(a))break;a=a.return}var s=r;if(n==null)throw Error(i(160));switch(n.tag){case 27:var c=n.stateNode;C1(e,x1(e),c,s);break;case 5:var l=n.stateNode;n.flags&32&&(si(l,``),n.flags&=-33),C1(e,x1(e),l,s);break;case 3:case 4:var u=n.stateNode.containerInfo;S1(e,x1(e),u,s);break;default:throw Error(i(161))}}catch(t){C4(e,e.return,t)}e.flags&=-3}t&4096&&(e.flags&=-4097)}function _v(e){if(e.subtreeFlags&1024)for(e=e.child;e!==null;){var t=e;_v(t),t.tag===5&&t.flags&1024&&(t=t.stateNode,r5=!0,t.reset(),r5=!1),e=e.sibling}}function vv(e,t){if(t.subtreeFlags&9270)for(t=t.child;t!==null;)yv(t,e),t=t.sibling;else g0(t,!1)}function yv(e,t){var n=e.alternate;if(n===null)c0(e,!1);else switch(e.tag){case 3:if(T0=S0=!1,n0(),vv(t,e),!S0&&!w0){if((e=t0)!==null)for(var r=0;r<e.length;r+=3){n=e[r];var i=e[r+1];ib(n,e[r+2]),(n=n.ownerDocument.documentElement)!==null&&n.animate({opacity:[0,0],pointerEvents:[`none`,`none`]},{duration:0,fill:`forwards`,pseudoElement:`::view-transition-group(`+i+`)`})}e=t.containerInfo,(e=e.nodeType===9?e.documentElement:e.ownerDocument.documentElement)!==null&&e.style.viewTransitionName===``&&(e.style.viewTransitionName=`none`,e.animate({opacity:[0,0],pointerEvents:[`none`,`none`]},{duration:0,fill:`forwards`,pseudoElement:`::view-transition-group(root)`}),e.animate({width:[0,0],height:[0,0]},{duration:0,fill:`forwards`,pseudoElement:`::view-transition`})),T0=!0}t0=null;break;case 5:vv(t,e);break;case 4:r=S0,S0=!1,vv(t,e),S0&&(w0=!0),S0=r;break;case 22:e.memoizedState===null&&(n.memoizedState===null?vv(t,e):c0(e,!1));break;case 30:r=S0,i=n0(),S0=!1,vv(t,e),S0&&(e.flags|=4);var a=e.memoizedProps,o=e.stateNode;t=fc(a,o),o=fc(n.memoizedProps,o);var s=mc(a.default,a.update);s===`none`?t=!1:(a=n.memoizedState,n.memoizedState=null,n=e.child,r0=0,t=h0(e,n,t,o,s,a,!0),r0!==(a===null?0:a.length)&&(e.flags|=32)),e.flags&4&&t?(v2(e,e.memoizedProps.onUpdate),t0=i):i!==null&&(i.push.apply(i,t0),t0=i),S0=e.flags&32?!0:r;break;default:vv(t,e)}}function bv(e,t){if(t.subtreeFlags&8772)for(t=t.child;t!==null;)tv(e,t.alternate,t),t=t.sibling}function xv(e,t){for(e=e.child;e!==null;){var n=e,r=t;switch(n.tag){case 0:case 11:case 14:case 15:l1(4,n,n.return),xv(n,r);break;case 1:f1(n,n.return);var i=n.stateNode;typeof i.componentWillUnmount==`function`&&d1(n,n.return,i),xv(n,r);break;case 27:r&2&&g8(n.stateNode,n.type,n.memoizedProps);case 5:f1(n,n.return),n.tag!==5&&n.tag!==27||h1(n),xv(n,r);break;case 6:h1(n);break;case 26:f1(n,n.return),i=n.stateNode,n.memoizedState!==null||i===null||K||i.parentNode.removeChild(i),xv(n,r);break;case 22:n.memoizedState===null&&xv(n,r);break;case 30:f1(n,n.return),xv(n,r);break;case 7:f1(n,n.return);default:xv(n,r)}e=e.sibling}}function Sv(e,t,n){for(n=t.subtreeFlags&8772?n:n&-2,t=t.child;t!==null;){var r=t.alternate,i=e,a=t,o=a.flags,s=!!(n&1);switch(a.tag){case 0:case 11:case 15:Sv(i,a,n),c1(4,a);break;case 1:if(Sv(i,a,n),r=a,typeof(i=r.stateNode).componentDidMount==`function`)try{i.componentDidMount()}catch(e){C4(r,r.return,e)}if(r=a,(i=r.updateQueue)!==null){var c=r.stateNode;try{var l=i.shared.hiddenCallbacks;if(l!==null)for(i.shared.hiddenCallbacks=null,i=0;i<l.length;i++)gf(l[i],c)}catch(e){C4(r,r.return,e)}}s&&o&64&&u1(a),G(a,a.return);break;case 27:n&2&&w1(a);case 5:a.tag!==5&&a.tag!==27||m1(a),Sv(i,a,n),s&&r===null&&o&4&&v1(a),G(a,a.return);break;case 6:m1(a);break;case 26:c=a.stateNode,a.memoizedState!==null||c===null||_0||ux(b8(c.ownerDocument),a.type,c),Sv(i,a,n),s&&r===null&&o&4&&v1(a),G(a,a.return);break;case 12:Sv(i,a,n);break;case 31:Sv(i,a,n),s&&o&4&&uv(i,a);break;case 13:Sv(i,a,n),s&&o&4&&dv(i,a);break;case 22:a.memoizedState===null&&Sv(i,a,n),G(a,a.return);break;case 30:Sv(i,a,n),G(a,a.return);break;case 7:G(a,a.return);default:Sv(i,a,n)}t=t.sibling}}function Cv(e,t){var n=null;e!==null&&e.memoizedState!==null&&e.memoizedState.cachePool!==null&&(n=e.memoizedState.cachePool.pool),e=null,t.memoizedState!==null&&t.memoizedState.cachePool!==null&&(e=t.memoizedState.cachePool.pool),e!==n&&(e!=null&&e.refCount++,n!=null&&td(n))}function wv(e,t){e=null,t.alternate!==null&&(e=t.alternate.memoizedState.cache),(t=t.memoizedState.cache)!==e&&(t.refCount++,e!=null&&td(e))}function Tv(e,t,n,r){var i=(n&335544064)===n;if(t.subtreeFlags&(i?10262:10256))for(t=t.child;t!==null;)Ev(e,t,n,r),t=t.sibling;else i&&m0(t)}function Ev(e,t,n,r){var i=(n&335544064)===n;i&&t.alternate===null&&t.return!==null&&t.return.alternate!==null&&p0(t);var a=t.flags;switch(t.tag){case 0:case 11:case 15:Tv(e,t,n,r),a&2048&&c1(9,t);break;case 1:Tv(e,t,n,r);break;case 3:Tv(e,t,n,r),i&&T0&&(e=e.containerInfo,(e=e.nodeType===9?e.body:e.nodeName===`HTML`?e.ownerDocument.body:e).style.viewTransitionName===`root`&&(e.style.viewTransitionName=``),(e=e.ownerDocument.documentElement)!==null&&e.style.viewTransitionName===`none`&&(e.style.viewTransitionName=``)),a&2048&&(a=null,t.alternate!==null&&(a=t.alternate.memoizedState.cache),(t=t.memoizedState.cache)!==a&&(t.refCount++,a!=null&&td(a)));break;case 12:if(a&2048){Tv(e,t,n,r),a=t.stateNode;try{var o=t.memoizedProps,s=o.id,c=o.onPostCommit;typeof c==`function`&&c(s,t.alternate===null?`mount`:`update`,a.passiveEffectDuration,-0)}catch(e){C4(t,t.return,e)}}else Tv(e,t,n,r);break;case 31:case 13:Tv(e,t,n,r);break;case 23:break;case 22:o=t.stateNode,s=t.alternate,t.memoizedState===null?(i&&s!==null&&s.memoizedState!==null&&p0(t),o._visibility&2?Tv(e,t,n,r):(o._visibility|=2,ey(e,t,n,r,!!(t.subtreeFlags&10256)))):(i&&s!==null&&s.memoizedState===null&&p0(s),o._visibility&2?Tv(e,t,n,r):ty(e,t)),a&2048&&Cv(s,t);break;case 24:Tv(e,t,n,r),a&2048&&wv(t.alternate,t);break;case 30:i&&(a=t.alternate)!==null&&(o0(a.child,!0),o0(t.child,!0)),Tv(e,t,n,r);break;default:Tv(e,t,n,r)}}function ey(e,t,n,r,i){for(i&&=!!(t.subtreeFlags&10256),t=t.child;t!==null;){var a=e,o=t,s=n,c=r,l=o.flags;switch(o.tag){case 0:case 11:case 15:ey(a,o,s,c,i),c1(8,o);break;case 23:break;case 22:var u=o.stateNode;o.memoizedState===null?(u._visibility|=2,ey(a,o,s,c,i)):u._visibility&2?ey(a,o,s,c,i):ty(a,o),i&&l&2048&&Cv(o.alternate,o);break;case 24:ey(a,o,s,c,i),i&&l&2048&&wv(o.alternate,o);break;default:ey(a,o,s,c,i)}t=t.sibling}}function ty(e,t){if(t.subtreeFlags&10256)for(t=t.child;t!==null;){var n=e,r=t,i=r.flags;switch(r.tag){case 22:ty(n,r),i&2048&&Cv(r.alternate,r);break;case 24:ty(n,r),i&2048&&wv(r.alternate,r);break;default:ty(n,r)}t=t.sibling}}var ny=8192;function ry(e,t,n){if(e.subtreeFlags&ny)for(e=e.child;e!==null;)iy(e,t,n),e=e.sibling}function iy(e,t,n){switch(e.tag){case 26:ry(e,t,n),e.flags&ny&&(e.memoizedState===null?(e=e.stateNode,(t&335544128)===t&&mx(n,e)):hx(n,mv,e.memoizedState,e.memoizedProps));break;case 5:ry(e,t,n),e.flags&ny&&(e=e.stateNode,(t&335544128)===t&&mx(n,e));break;case 3:case 4:var r=mv;mv=b8(e.stateNode.containerInfo),ry(e,t,n),mv=r;break;case 22:e.memoizedState===null&&((r=e.alternate)!==null&&r.memoizedState!==null?(r=ny,ny=16777216,ry(e,t,n),ny=r):ry(e,t,n));break;case 30:if((e.flags&ny)!==0&&(r=e.memoizedProps.name)!=null&&r!==`auto`){var i=e.stateNode;i.paired=null,E1===null&&(E1=new Map),E1.set(r,i)}ry(e,t,n);break;default:ry(e,t,n)}}function ay(e){var t=e.alternate;if(t!==null&&(e=t.child)!==null){t.child=null;do t=e.sibling,e.sibling=null,e=t;while(e!==null)}}function oy(e){var t=e.deletions;if(e.flags&16){if(t!==null)for(var n=0;n<t.length;n++){var r=t[n];x0=r,ly(r,e)}ay(e)}if(e.subtreeFlags&10256)for(e=e.child;e!==null;)sy(e),e=e.sibling}function sy(e){switch(e.tag){case 0:case 11:case 15:oy(e),e.flags&2048&&l1(9,e,e.return);break;case 3:case 12:oy(e);break;case 22:var t=e.stateNode;e.memoizedState!==null&&t._visibility&2&&(e.return===null||e.return.tag!==13)?(t._visibility&=-3,cy(e)):oy(e);break;default:oy(e)}}function cy(e){var t=e.deletions;if(e.flags&16){if(t!==null)for(var n=0;n<t.length;n++){var r=t[n];x0=r,ly(r,e)}ay(e)}for(e=e.child;e!==null;){switch((t=e).tag){case 0:case 11:case 15:l1(8,t,t.return),cy(t);break;case 22:(n=t.stateNode)._visibility&2&&(n._visibility&=-3,cy(t));break;default:cy(t)}e=e.sibling}}function ly(e,t){for(;x0!==null;){var n=x0;switch(n.tag){case 0:case 11:case 15:l1(8,n,t);break;case 23:case 22:if(n.memoizedState!==null&&n.memoizedState.cachePool!==null){var r=n.memoizedState.cachePool.pool;r!=null&&r.refCount++}break;case 24:td(n.memoizedState.cache)}if((r=n.child)!==null)r.return=n,x0=r;else for(n=e;x0!==null;){r=x0;var i=r.sibling,a=r.return;if(av(r),r===n){x0=null;break}if(i!==null){i.return=a,x0=i;break}x0=a}}}var uy={getCacheForType:function(e){var t=bu(Eu),n=t.data.get(e);return n===void 0&&(n=e(),t.data.set(e,n)),n},cacheSignal:function(){return bu(Eu).controller.signal}},dy=typeof WeakMap==`function`?WeakMap:Map,q=0,J=null,Y=null,X=0,Z=0,fy=null,py=!1,my=!1,hy=!1,gy=0,_y=0,vy=0,yy=0,by=0,xy=0,Sy=0,Cy=null,wy=null,Ty=!1,Ey=0,e2=0,t2=1/0,n2=null,r2=null,i2=0,a2=null,o2=null,s2=0,c2=0,l2=null,u2=null,d2=null,f2=null,p2=null,m2=0,h2=null;function g2(){return q&2&&X!==0?X&-X:A.T===null?yn():h3()}function _2(){if(xy===0){if(!(X&536870912)||L){var e=an;!((an<<=1)&3932160)&&(an=262144),xy=e}else xy=536870912}return(e=z.current)!==null&&(e.flags|=32),xy}function v2(e,t){if(t!=null){var n=e.stateNode,r=n.ref;r===null&&(r=n.ref=db(fc(e.memoizedProps,n))),f2===null&&(f2=[]),f2.push(t.bind(null,r))}}function y2(e,t,n){(e===J&&(Z===2||Z===9)||e.cancelPendingCommit!==null)&&(E2(e,0),C2(e,X,xy,!1)),mn(e,n),q&2&&e===J||(e===J&&(!(q&2)&&(yy|=n),_y===4&&C2(e,X,xy,!1)),c3(e))}function b2(e,t,n){if(q&6)throw Error(i(327));var r=!n&&!(t&127)&&(t&e.expiredLanes)===0||ln(e,t),a=r?function(e,t){var n=q;q|=2;var r=n4(),a=r4();J!==e||X!==t?(n2=null,t2=ht()+500,E2(e,t)):my=ln(e,t);e:do try{if(Z!==0&&Y!==null){t=Y;var o=fy;t:switch(Z){case 1:Z=0,fy=null,u4(e,t,o,1);break;case 2:case 9:if(yd(o)){Z=0,fy=null,l4(t);break}t=function(){Z!==2&&Z!==9||J!==e||(Z=7),c3(e)},o.then(t,t);break e;case 3:Z=7;break e;case 4:Z=5;break e;case 7:yd(o)?(Z=0,fy=null,l4(t)):(Z=0,fy=null,u4(e,t,o,7));break;case 5:var s=null;switch(Y.tag){case 26:s=Y.memoizedState;case 5:case 27:var c=Y;if(s?fx(s):c.stateNode.complete){Z=0,fy=null;var l=c.sibling;if(l!==null)Y=l;else{var u=c.return;u===null?Y=null:(Y=u,d4(u))}break t}}Z=0,fy=null,u4(e,t,o,5);break;case 6:Z=0,fy=null,u4(e,t,o,6);break;case 8:T2(),_y=6;break e;default:throw Error(i(462))}}s4();break}catch(t){e4(e,t)}while(1);return fu=du=null,A.H=r,A.A=a,q=n,Y===null?(J=null,X=0,yc(),_y):0}(e,t):a4(e,t,!0),o=r;do{if(a===0){my&&!r&&C2(e,t,0,!1);break}if(n=e.current.alternate,o&&!S2(n))a=a4(e,t,!1),o=!1;else{if(a===2){if(o=t,e.errorRecoveryDisabledLanes&o)var s=0;else s=e.pendingLanes&-536870913,s=s===0?s&536870912?536870912:0:s;if(s!==0){t=s;e:{var c=e;a=Cy;var l=c.current.memoizedState.isDehydrated;if(l&&(E2(c,s).flags|=256),(s=a4(c,s,!1))!==2&&s!==6){if(hy&&!l){c.errorRecoveryDisabledLanes|=o,yy|=o,a=4;break e}o=wy,wy=a,o!==null&&(wy===null?wy=o:wy.push.apply(wy,o))}a=s}if(o=!1,a!==2)continue}}if(a===1){E2(e,0),C2(e,t,0,!0);break}e:{switch(r=e,o=a){case 0:case 1:throw Error(i(345));case 4:if((t&4194048)!==t&&(t&62914560)!==t)break;case 6:C2(r,t,xy,!py);break e;case 2:wy=null;break;case 3:case 5:break;default:throw Error(i(329))}if((t&62914560)===t&&(a=Ey+300-ht(),10<a)){if(C2(r,t,xy,!py),cn(r,0,!0)!==0)break e;s2=t,r.timeoutHandle=x6(x2.bind(null,r,n,wy,n2,Ty,t,xy,yy,Sy,py,o,`Throttled`,-0,0),a);break e}x2(r,n,wy,n2,Ty,t,xy,yy,Sy,py,o,null,-0,0)}break}}while(1);c3(e)}function x2(e,t,n,r,i,a,o,s,c,l,u,d,f,p){e.timeoutHandle=-1;var m=t.subtreeFlags,h=(a&335544064)===a;d=null,(h||m&8192||(m&16785408)==16785408)&&(d={stylesheets:null,count:0,imgCount:0,imgBytes:0,suspenseyImages:[],waitingForImages:!0,waitingForViewTransition:!1,unsuspend:hi},E1=null,iy(t,a,d),h&&(m=d,h=e.containerInfo,(h=(h.nodeType===9?h:h.ownerDocument).__reactViewTransition)!=null&&(m.count++,m.waitingForViewTransition=!0,m=vx.bind(m),h.finished.then(m,m))),m=(a&62914560)===a?Ey-ht():(a&4194048)===a?e2-ht():0,(m=function(e,t){return e.stylesheets&&e.count===0&&xx(e,e.stylesheets),0<e.count||0<e.imgCount?function(n){var r=setTimeout(function(){if(e.stylesheets&&xx(e,e.stylesheets),e.unsuspend){var t=e.unsuspend;e.unsuspend=null,t()}},6e4+t);0<e.imgBytes&&gx===0&&(gx=62500*function(){if(typeof performance.getEntriesByType==`function`){for(var e=0,t=0,n=performance.getEntriesByType(`resource`),r=0;r<n.length;r++){var i=n[r],a=i.transferSize,o=i.initiatorType,s=i.duration;if(a&&s&&f6(o)){for(o=0,s=i.responseEnd,r+=1;r<n.length;r++){var c=n[r],l=c.startTime;if(l>s)break;var u=c.transferSize,d=c.initiatorType;u&&f6(d)&&(c=c.responseEnd,o+=u*(c<s?1:(s-l)/(c-l)))}if(--r,t+=8*(a+o)/(i.duration/1e3),e++,10<e)break}}if(0<e)return t/e/1e6}return navigator.connection&&typeof(e=navigator.connection.downlink)==`number`?e:5}());var i=setTimeout(function(){if(e.waitingForImages=!1,e.count===0&&(e.stylesheets&&xx(e,e.stylesheets),e.unsuspend)){var t=e.unsuspend;e.unsuspend=null,t()}},(e.imgBytes>gx?50:800)+t);return e.unsuspend=n,function(){e.unsuspend=null,clearTimeout(r),clearTimeout(i)}}:null}(d,m))!==null)?(s2=a,e.cancelPendingCommit=m(p4.bind(null,e,t,a,n,r,i,o,s,c,l,u,d,null,f,p)),C2(e,a,o,!l)):p4(e,t,a,n,r,i,o,s,c,l,u,d)}function S2(e){for(var t=e;;){var n=t.tag;if((n===0||n===11||n===15)&&t.flags&16384&&(n=t.updateQueue)!==null&&(n=n.stores)!==null)for(var r=0;r<n.length;r++){var i=n[r],a=i.getSnapshot;i=i.value;try{if(!ls(a(),i))return!1}catch{return!1}}if(n=t.child,t.subtreeFlags&16384&&n!==null)n.return=t,t=n;else{if(t===e)break;for(;t.sibling===null;){if(t.return===null||t.return===e)return!0;t=t.return}t.sibling.return=t.return,t=t.sibling}}return!0}function C2(e,t,n,r){t=un(e,t),t&=~by,t&=~yy,e.suspendedLanes|=t,e.pingedLanes&=~t,r&&(e.warmLanes|=t),r=e.expirationTimes;for(var i=t;0<i;){var a=31-en(i),o=1<<a;r[a]=-1,i&=~o}n!==0&&N(e,n,t)}function w2(){return q&6?!0:(l3(0,!1),!1)}function T2(){if(Y!==null){if(Z===0)var e=Y.return;else e=Y,fu=du=null,Sp(e),wd=null,Td=0,e=Y;for(;e!==null;)s1(e.alternate,e),e=e.return;Y=null}}function E2(e,t){var n=e.timeoutHandle;return n!==-1&&(e.timeoutHandle=-1,S6(n)),(n=e.cancelPendingCommit)!==null&&(e.cancelPendingCommit=null,n()),s2=0,T2(),J=e,Y=n=nl(e.current,null),X=t,Z=0,fy=null,py=!1,my=ln(e,t),hy=!1,Sy=xy=by=yy=vy=_y=0,wy=Cy=null,Ty=!1,gy=un(e,t),yc(),n}function e4(e,t){V=null,A.H=rg,t===hd||t===_d?(t=R(),Z=3):t===gd?(t=R(),Z=4):Z=t===xg?8:typeof t==`object`&&t&&typeof t.then==`function`?6:1,fy=t,Y===null&&(_y=1,hg(e,ul(t,e.current)))}function t4(){var e=z.current;return e===null?!0:(X&4194048)===X?B===null:(X&62914560)===X||X&536870912?e===B:!1}function n4(){var e=A.H;return A.H=rg,e===null?rg:e}function r4(){var e=A.A;return A.A=uy,e}function i4(){_y=4,py||(X&4194048)!==X&&z.current!==null||(my=!0),!(vy&0x7ffffff)&&!(yy&0x7ffffff)||J===null||C2(J,X,xy,!1)}function a4(e,t,n){var r=q;q|=2;var i=n4(),a=r4();(J!==e||X!==t)&&(n2=null,E2(e,t)),t=!1;var o=_y;e:do try{if(Z!==0&&Y!==null){var s=Y,c=fy;switch(Z){case 8:T2(),o=6;break e;case 3:case 2:case 9:case 6:z.current===null&&(t=!0);var l=Z;if(Z=0,fy=null,u4(e,s,c,l),n&&my){o=0;break e}break;default:l=Z,Z=0,fy=null,u4(e,s,c,l)}}o4(),o=_y;break}catch(t){e4(e,t)}while(1);return t&&e.shellSuspendCounter++,fu=du=null,q=r,A.H=i,A.A=a,Y===null&&(J=null,X=0,yc()),o}function o4(){for(;Y!==null;)c4(Y)}function s4(){for(;Y!==null&&!pt();)c4(Y)}function c4(e){var t=T_(e.alternate,e,gy);e.memoizedProps=e.pendingProps,t===null?d4(e):Y=t}function l4(e){var t=e,n=t.alternate;switch(t.tag){case 15:case 0:t=W(n,t,t.pendingProps,t.type,void 0,X);break;case 11:t=W(n,t,t.pendingProps,t.type.render,t.ref,X);break;case 5:Sp(t);var r=t;r===Tl&&(L?(au(r),r.tag===5&&r.stateNode!=null&&(El=r.stateNode)):(au(r),L=!0));default:s1(n,t),t=Y=rl(t,gy),t=T_(n,t,gy)}e.memoizedProps=e.pendingProps,t===null?d4(e):Y=t}function u4(e,t,n,r){fu=du=null,Sp(t),wd=null,Td=0;var i=t.return;try{if(bg(e,i,t,n,X)){_y=1,hg(e,ul(n,e.current)),Y=null;return}}catch(t){if(i!==null)throw Y=i,t;_y=1,hg(e,ul(n,e.current)),Y=null;return}t.flags&32768?(L||r===1?e=!0:my||X&536870912?e=!1:(py=e=!0,(r===2||r===9||r===3||r===6)&&(r=z.current)!==null&&r.tag===13&&(r.flags|=16384)),f4(t,e)):d4(t)}function d4(e){var t=e;do{if(t.flags&32768){f4(t,py);return}e=t.return;var n=a1(t.alternate,t,gy);if(n!==null){Y=n;return}if((t=t.sibling)!==null){Y=t;return}Y=t=e}while(t!==null);_y===0&&(_y=5)}function f4(e,t){do{var n=o1(e.alternate,e);if(n!==null){n.flags&=32767,Y=n;return}if((n=e.return)!==null&&(n.flags|=32768,n.subtreeFlags=0,n.deletions=null),!t&&(e=e.sibling)!==null){Y=e;return}Y=e=n}while(e!==null);_y=6,Y=null}function p4(e,t,n,r,a,o,s,c,l,u,d,f){e.cancelPendingCommit=null;do b4();while(i2!==0);if(q&6)throw Error(i(327));if(t!==null){if(t===e.current)throw Error(i(177));e===J&&(Y=J=null,X=0),o2=t,a2=e,s2=n,l2=a,u2=r,function(e,t,n,r,i,a,o){var s=t.lanes|t.childLanes;if(c2=s,s|=vc,function(e,t,n,r,i,a){var o=e.pendingLanes;e.pendingLanes=n,e.suspendedLanes=0,e.pingedLanes=0,e.warmLanes=0,e.expiredLanes&=n,e.entangledLanes&=n,e.errorRecoveryDisabledLanes&=n,e.shellSuspendCounter=0;var s=e.entanglements,c=e.expirationTimes,l=e.hiddenUpdates;for(n=o&~n;0<n;){var u=31-en(n),d=1<<u;s[u]=0,c[u]=-1;var f=l[u];if(f!==null)for(l[u]=null,u=0;u<f.length;u++){var p=f[u];p!==null&&(p.lane&=-536870913)}n&=~d}r!==0&&N(e,r,0),a!==0&&i===0&&e.tag!==0&&(e.suspendedLanes|=a&~(o&~t))}(e,n,s,r,i,a),f2=null,(n&335544064)===n?(p2=function(e){var t=e.transitionTypes;return e.transitionTypes=null,t}(e),r=10262):(p2=null,r=10256),(t.subtreeFlags&r)!==0||(t.flags&r)!==0?(e.callbackNode=null,e.callbackPriority=0,function(e,t){return dt(e,t)}(yt,function(){return x4(),null})):(e.callbackNode=null,e.callbackPriority=0),T1=!1,r=!!(t.flags&13878),t.subtreeFlags&13878||r){r=A.T,A.T=null,i=j.p,j.p=2,a=q,q|=4;try{E0(e,t,n)}finally{q=a,j.p=i,A.T=r}}i2=1,T1?d2=function(e,t,n,r,i,a,o,s,c){var l=t.nodeType===9?t:t.ownerDocument;try{var u=l.startViewTransition({update:function(){var t=l.defaultView,n=t.navigation&&t.navigation.transition,o=l.fonts.status;r();var s=[];if(o===`loaded`&&(cb(l),l.fonts.status===`loading`&&s.push(l.fonts.ready)),o=s.length,e!==null)for(var c=e.suspenseyImages,u=0,d=0;d<c.length;d++){var f=c[d];if(!f.complete){var p=f.getBoundingClientRect();if(0<p.bottom&&0<p.right&&p.top<t.innerHeight&&p.left<t.innerWidth){if((u+=px(f))>gx){s.length=o;break}f=new Promise(lb.bind(f)),s.push(f)}}}if(0<s.length)return t=Promise.race([Promise.all(s),new Promise(function(e){return setTimeout(e,500)})]).then(i,i),(n?Promise.allSettled([n.finished,t]):t).then(a,a);if(i(),n)return n.finished.then(a,a);a()},types:n});l.__reactViewTransition=u;var d=[];return u.ready.then(function(){for(var e=l.documentElement.getAnimations({subtree:!0}),t=0;t<e.length;t++){var n=e[t],r=n.effect,i=r.pseudoElement;if(i!=null&&i.startsWith(`::view-transition`)){d.push(n),n=r.getKeyframes();for(var a=i=void 0,s=!0,c=0;c<n.length;c++){var u=n[c],f=u.width;if(i===void 0)i=f;else if(i!==f){s=!1;break}if(f=u.height,a===void 0)a=f;else if(a!==f){s=!1;break}delete u.width,delete u.height,u.transform===`none`&&delete u.transform}s&&i!==void 0&&a!==void 0&&(r.setKeyframes(n),(s=getComputedStyle(r.target,r.pseudoElement)).width!==i||s.height!==a)&&(s=n[0],s.width=i,s.height=a,s=n[n.length-1],s.width=i,s.height=a,r.setKeyframes(n))}}o()},function(e){l.__reactViewTransition===u&&(l.__reactViewTransition=null);try{if(typeof e==`object`&&e)switch(e.name){case`InvalidStateError`:(e.message===`View transition was skipped because document visibility state is hidden.`||e.message===`Skipping view transition because document visibility state has become hidden.`||e.message===`Skipping view transition because viewport size changed.`||e.message===`Transition was aborted because of invalid state`)&&(e=null)}e!==null&&c(e)}finally{r(),i(),o()}}),u.finished.finally(function(){for(var e=0;e<d.length;e++)d[e].cancel();l.__reactViewTransition===u&&(l.__reactViewTransition=null),s()}),u}catch{return r(),i(),o(),null}}(o,e.containerInfo,p2,g4,_4,h4,v4,x4,m4,null,null):(g4(),_4(),v4())}(e,t,n,s,c,l,f)}}function m4(e){i2!==0&&(0,a2.onRecoverableError)(e,{componentStack:null})}function h4(){i2===3&&(i2=0,yv(o2,a2),i2=4)}function g4(){if(i2===1){i2=0;var e=a2,t=o2,n=s2,r=!!(t.flags&13878);if(t.subtreeFlags&13878||r){r=A.T,A.T=null;var i=j.p;j.p=2;var a=q;q|=4;try{C0=w0=!1,hv(t,e,n),n=m6;var o=hs(e.containerInfo),s=n.focusedElem,c=n.selectionRange;if(o!==s&&s&&s.ownerDocument&&ms(s.ownerDocument.documentElement,s)){if(c!==null&&gs(s)){var l=c.start,u=c.end;if(u===void 0&&(u=l),`selectionStart`in s)s.selectionStart=l,s.selectionEnd=Math.min(u,s.value.length);else{var d=s.ownerDocument||document,f=d&&d.defaultView||window;if(f.getSelection){var p=f.getSelection(),m=s.textContent.length,h=Math.min(c.start,m),g=c.end===void 0?h:Math.min(c.end,m);!p.extend&&h>g&&(o=g,g=h,h=o);var _=ps(s,h),v=ps(s,g);if(_&&v&&(p.rangeCount!==1||p.anchorNode!==_.node||p.anchorOffset!==_.offset||p.focusNode!==v.node||p.focusOffset!==v.offset)){var y=d.createRange();y.setStart(_.node,_.offset),p.removeAllRanges(),h>g?(p.addRange(y),p.extend(v.node,v.offset)):(y.setEnd(v.node,v.offset),p.addRange(y))}}}}for(d=[],p=s;p=p.parentNode;)p.nodeType===1&&d.push({element:p,left:p.scrollLeft,top:p.scrollTop});for(typeof s.focus==`function`&&s.focus(),s=0;s<d.length;s++){var b=d[s];b.element.scrollLeft=b.left,b.element.scrollTop=b.top}}r5=!!p6,m6=p6=null}finally{q=a,j.p=i,A.T=r}}e.current=t,i2=2}}function _4(){if(i2===2){i2=0;var e=a2,t=o2,n=!!(t.flags&8772);if(t.subtreeFlags&8772||n){n=A.T,A.T=null;var r=j.p;j.p=2;var i=q;q|=4;try{tv(e,t.alternate,t)}finally{q=i,j.p=r,A.T=n}}i2=3}}function v4(){if(i2===4||i2===3){i2=0;var e=d2;d2=null,mt();var t=a2,n=o2,r=s2,i=u2,a=(r&335544064)===r?10262:10256;if((n.subtreeFlags&a)!==0||(n.flags&a)!==0?i2=5:(i2=0,o2=a2=null,y4(t,t.pendingLanes)),(a=t.pendingLanes)===0&&(r2=null),vn(r),n=n.stateNode,Tt&&typeof Tt.onCommitFiberRoot==`function`)try{Tt.onCommitFiberRoot(wt,n,void 0,(n.current.flags&128)==128)}catch{}if(i!==null){n=A.T,a=j.p,j.p=2,A.T=null;try{for(var o=t.onRecoverableError,s=0;s<i.length;s++){var c=i[s];o(c.value,{componentStack:c.stack})}}finally{A.T=n,j.p=a}}if(i=f2,o=p2,p2=null,i!==null&&(f2=null,o===null&&(o=[]),e!==null))for(c=0;c<i.length;c++)(n=(0,i[c])(o))!==void 0&&e.finished.finally(n);s2&3&&b4(),c3(t),a=t.pendingLanes,r&261930&&a&42?t===h2?m2++:(m2=0,h2=t):(m2=0,h2=null),l3(0,!1)}}function y4(e,t){(e.pooledCacheLanes&=t)===0&&(t=e.pooledCache)!=null&&(e.pooledCache=null,td(t))}function b4(){return d2!==null&&(d2.skipTransition(),d2=null),g4(),_4(),v4(),x4()}function x4(){if(i2!==5)return!1;var e=a2,t=c2;c2=0;var n=vn(s2),r=A.T,a=j.p;try{j.p=32>n?32:n,A.T=null,n=l2,l2=null;var o=a2,s=s2;if(i2=0,o2=a2=null,s2=0,q&6)throw Error(i(331));var c=q;if(q|=4,sy(o.current),Ev(o,o.current,s,n),q=c,l3(0,!1),Tt&&typeof Tt.onPostCommitFiberRoot==`function`)try{Tt.onPostCommitFiberRoot(wt,o)}catch{}return!0}finally{j.p=a,A.T=r,y4(e,t)}}function S4(e,t,n){t=ul(n,t),t=_g(e.stateNode,t,2),(e=uf(e,t,2))!==null&&(mn(e,2),c3(e))}function C4(e,t,n){if(e.tag===3)S4(e,e,n);else for(;t!==null;){if(t.tag===3){S4(t,e,n);break}if(t.tag===1){var r=t.stateNode;if(typeof t.type.getDerivedStateFromError==`function`||typeof r.componentDidCatch==`function`&&(r2===null||!r2.has(r))){e=ul(n,e),n=vg(2),(r=uf(t,n,2))!==null&&(yg(n,r,t,e),mn(r,2),c3(r));break}}t=t.return}}function w4(e,t,n){var r=e.pingCache;if(r===null){r=e.pingCache=new dy;var i=new Set;r.set(t,i)}else(i=r.get(t))===void 0&&(i=new Set,r.set(t,i));i.has(n)||(hy=!0,i.add(n),e=T4.bind(null,e,t,n),t.then(e,e))}function T4(e,t,n){var r=e.pingCache;r!==null&&r.delete(t),e.pingedLanes|=e.suspendedLanes&n,e.warmLanes&=~n,J===e&&(X&n)===n&&(_y===4||_y===3&&(X&62914560)===X&&300>ht()-Ey?q&2?by|=n:E2(e,0):by|=n,Sy===X&&(Sy=0)),c3(e)}function E4(e,t){t===0&&(t=fn()),(e=Sc(e,t))!==null&&(mn(e,t),c3(e))}function e3(e){var t=e.memoizedState,n=0;t!==null&&(n=t.retryLane),E4(e,n)}function t3(e,t){var n=0;switch(e.tag){case 31:case 13:var r=e.stateNode,a=e.memoizedState;a!==null&&(n=a.retryLane);break;case 19:r=e.stateNode;break;case 22:r=e.stateNode._retryCache;break;default:throw Error(i(314))}r!==null&&r.delete(t),E4(e,n)}var n3=null,r3=null,i3=!1,a3=!1,o3=!1,s3=0;function c3(e){e!==r3&&e.next===null&&(r3===null?n3=r3=e:r3=r3.next=e),a3=!0,i3||(i3=!0,T6(function(){q&6?dt(_t,u3):d3()}))}function l3(e,t){if(!o3&&a3){o3=!0;do for(var n=!1,r=n3;r!==null;){if(!t){if(e!==0){var i=r.pendingLanes;if(i===0)var a=0;else{var o=r.suspendedLanes,s=r.pingedLanes;a=(1<<31-en(42|e)+1)-1,a&=i&~(o&~s),a=a&0xc000095?a&0xc000095|1:a?a|2:0}a!==0&&(n=!0,m3(r,a))}else a=X,!((a=cn(r,r===J?a:0,r.cancelPendingCommit!==null||r.timeoutHandle!==-1))&3)||ln(r,a)||(n=!0,m3(r,a))}r=r.next}while(n);o3=!1}}function u3(){d3()}function d3(){a3=i3=!1;var e=0;s3!==0&&function(){var e=window.event;return e&&e.type===`popstate`?e!==b6&&(b6=e,!0):(b6=null,!1)}()&&(e=s3);for(var t=ht(),n=null,r=n3;r!==null;){var i=r.next,a=f3(r,t);a===0?(r.next=null,n===null?n3=i:n.next=i,i===null&&(r3=n)):(n=r,(e!==0||a&3)&&(a3=!0)),r=i}i2!==0&&i2!==5||l3(e,!1),s3!==0&&(s3=0)}function f3(e,t){for(var n=e.suspendedLanes,r=e.pingedLanes,i=e.expirationTimes,a=e.pendingLanes&-62914561;0<a;){var o=31-en(a),s=1<<o,c=i[o];c===-1?((s&n)===0||(s&r)!==0)&&(i[o]=dn(s,t)):c<=t&&(e.expiredLanes|=s),a&=~s}if(t=J,n=X,n=cn(e,e===t?n:0,e.cancelPendingCommit!==null||e.timeoutHandle!==-1),r=e.callbackNode,n===0||e===t&&(Z===2||Z===9)||e.cancelPendingCommit!==null)return r!==null&&r!==null&&ft(r),e.callbackNode=null,e.callbackPriority=0;if(!(n&3)||ln(e,n)){if((t=n&-n)===e.callbackPriority)return t;switch(r!==null&&ft(r),vn(n)){case 2:case 8:n=vt;break;case 32:n=yt;break;case 268435456:n=xt;break;default:n=yt}return r=p3.bind(null,e),n=dt(n,r),e.callbackPriority=t,e.callbackNode=n,t}return r!==null&&r!==null&&ft(r),e.callbackPriority=2,e.callbackNode=null,2}function p3(e,t){if(i2!==0&&i2!==5)return e.callbackNode=null,e.callbackPriority=0,null;var n=e.callbackNode;if(b4()&&e.callbackNode!==n)return null;var r=X;return(r=cn(e,e===J?r:0,e.cancelPendingCommit!==null||e.timeoutHandle!==-1))===0?null:(b2(e,r,t),f3(e,ht()),e.callbackNode!=null&&e.callbackNode===n?p3.bind(null,e):null)}function m3(e,t){if(b4())return null;b2(e,t,!0)}function h3(){if(s3===0){var e=od;e===0&&(e=rn,!((rn<<=1)&261888)&&(rn=256)),s3=e}return s3}function g3(e){return e==null||typeof e==`symbol`||typeof e==`boolean`?null:typeof e==`function`?e:mi(e)}for(var _3=0;_3<lc.length;_3++){var v3=lc[_3];uc(v3.toLowerCase(),`on`+(v3[0].toUpperCase()+v3.slice(1)))}uc(tc,`onAnimationEnd`),uc(nc,`onAnimationIteration`),uc(rc,`onAnimationStart`),uc(`dblclick`,`onDoubleClick`),uc(`focusin`,`onFocus`),uc(`focusout`,`onBlur`),uc(ic,`onTransitionRun`),uc(ac,`onTransitionStart`),uc(oc,`onTransitionCancel`),uc(sc,`onTransitionEnd`),mr(`onMouseEnter`,[`mouseout`,`mouseover`]),mr(`onMouseLeave`,[`mouseout`,`mouseover`]),mr(`onPointerEnter`,[`pointerout`,`pointerover`]),mr(`onPointerLeave`,[`pointerout`,`pointerover`]),pr(`onChange`,`change click focusin focusout input keydown keyup selectionchange`.split(` `)),pr(`onSelect`,`focusout contextmenu dragend focusin keydown keyup mousedown mouseup selectionchange`.split(` `)),pr(`onBeforeInput`,[`compositionend`,`keypress`,`textInput`,`paste`]),pr(`onCompositionEnd`,`compositionend focusout keydown keypress keyup mousedown`.split(` `)),pr(`onCompositionStart`,`compositionstart focusout keydown keypress keyup mousedown`.split(` `)),pr(`onCompositionUpdate`,`compositionupdate focusout keydown keypress keyup mousedown`.split(` `));var y3=`abort canplay canplaythrough durationchange emptied encrypted ended error loadeddata loadedmetadata loadstart pause play playing progress ratechange resize seeked seeking stalled suspend timeupdate volumechange waiting`.split(` `),b3=new Set(`beforetoggle cancel close invalid load scroll scrollend toggle`.split(` `).concat(y3));function x3(e,t){t=!!(t&4);for(var n=0;n<e.length;n++){var r=e[n],i=r.event;r=r.listeners;e:{var a=void 0;if(t)for(var o=r.length-1;0<=o;o--){var s=r[o],c=s.instance,l=s.currentTarget;if(s=s.listener,c!==a&&i.isPropagationStopped())break e;a=s,i.currentTarget=l;try{a(i)}catch(e){hc(e)}i.currentTarget=null,a=c}else for(o=0;o<r.length;o++){if(s=r[o],c=s.instance,l=s.currentTarget,s=s.listener,c!==a&&i.isPropagationStopped())break e;a=s,i.currentTarget=l;try{a(i)}catch(e){hc(e)}i.currentTarget=null,a=c}}}}function Q(e,t){var n=t[Tn];n===void 0&&(n=t[Tn]=new Set);var r=e+`__bubble`;n.has(r)||(T3(t,e,2,!1),n.add(r))}function S3(e,t,n){var r=0;t&&(r|=4),T3(n,e,r,t)}var C3=`_reactListening`+Math.random().toString(36).slice(2);function w3(e){if(!e[C3]){e[C3]=!0,dr.forEach(function(t){t!==`selectionchange`&&(b3.has(t)||S3(t,!1,e),S3(t,!0,e))});var t=e.nodeType===9?e:e.ownerDocument;t===null||t[C3]||(t[C3]=!0,S3(`selectionchange`,!1,t))}}function T3(e,t,n,r){switch(u5(t)){case 2:var i=i5;break;case 8:i=a5;break;default:i=o5}n=i.bind(null,t,n,e),i=void 0,!Ti||t!==`touchstart`&&t!==`touchmove`&&t!==`wheel`||(i=!0),r?i===void 0?e.addEventListener(t,n,!0):e.addEventListener(t,n,{capture:!0,passive:i}):i===void 0?e.addEventListener(t,n,!1):e.addEventListener(t,n,{passive:i})}function E3(e,t,n,r,i){var o=r;if(!(t&1)&&!(t&2)&&r!==null)e:for(;;){if(r===null)return;var s=r.tag;if(s===3||s===4){var c=r.stateNode.containerInfo;if(c===i)break;if(s===4)for(s=r.return;s!==null;){var l=s.tag;if((l===3||l===4)&&s.stateNode.containerInfo===i)return;s=s.return}for(;c!==null;){if((s=ar(c))===null)return;if((l=s.tag)===5||l===6||l===26||l===27){r=o=s;continue e}c=c.parentNode}}r=r.return}Si(function(){var r=o,i=_i(n),s=[];e:{var c=cc.get(e);if(c!==void 0){var l=la,u=e;switch(e){case`keypress`:if(ia(n)===0)break e;case`keydown`:case`keyup`:l=no;break;case`focusin`:u=`focus`,l=va;break;case`focusout`:u=`blur`,l=va;break;case`beforeblur`:case`afterblur`:l=va;break;case`click`:if(n.button===2)break e;case`auxclick`:case`dblclick`:case`mousedown`:case`mousemove`:case`mouseup`:case`mouseout`:case`mouseover`:case`contextmenu`:l=ga;break;case`drag`:case`dragend`:case`dragenter`:case`dragexit`:case`dragleave`:case`dragover`:case`dragstart`:case`drop`:l=_a;break;case`touchcancel`:case`touchend`:case`touchmove`:case`touchstart`:l=ao;break;case tc:case nc:case rc:l=ya;break;case sc:l=oo;break;case`scroll`:case`scrollend`:l=da;break;case`wheel`:l=F;break;case`copy`:case`cut`:case`paste`:l=ba;break;case`gotpointercapture`:case`lostpointercapture`:case`pointercancel`:case`pointerdown`:case`pointermove`:case`pointerout`:case`pointerover`:case`pointerup`:l=ro;break;case`submit`:l=io;break;case`toggle`:case`beforetoggle`:l=so}var d=!!(t&4),f=!d&&(e===`scroll`||e===`scrollend`),p=d?c===null?null:c+`Capture`:c;d=[];for(var m=r,h;m!==null;){var g=m;if(h=g.stateNode,(g=g.tag)!==5&&g!==26&&g!==27||h===null||p===null||(g=Ci(m,p))!=null&&d.push(e6(m,g,h)),f)break;m=m.return}0<d.length&&(c=new l(c,u,null,n,i),s.push({event:c,listeners:d}))}}if(!(t&7)){e:{if(l=e===`mouseover`||e===`pointerover`,c=e===`mouseout`||e===`pointerout`,l&&n!==gi&&(u=n.relatedTarget||n.fromElement)&&(ar(u)||u[wn]))break e;(c||l)&&(u=i.window===i?i:(l=i.ownerDocument)?l.defaultView||l.parentWindow:window,c?(l=n.relatedTarget||n.toElement,c=r,(l=l?ar(l):null)!==null&&(f=a(l),d=l.tag,l!==f||d!==5&&d!==27&&d!==6)&&(l=null)):(c=null,l=r),c!==l&&(d=ga,g=`onMouseLeave`,p=`onMouseEnter`,m=`mouse`,(e===`pointerout`||e===`pointerover`)&&(d=ro,g=`onPointerLeave`,p=`onPointerEnter`,m=`pointer`),f=c==null?u:sr(c),h=l==null?u:sr(l),u=new d(g,m+`leave`,c,n,i),u.target=f,u.relatedTarget=h,g=null,ar(i)===r&&(d=new d(p,m+`enter`,l,n,i),d.target=h,d.relatedTarget=f,g=d),f=g,d=c&&l?S(c,l,n6):null,c!==null&&r6(s,u,c,d,!1),l!==null&&f!==null&&r6(s,f,l,d,!0)))}e:{if(c=r?sr(r):window,(l=c.nodeName&&c.nodeName.toLowerCase())===`select`||l===`input`&&c.type===`file`)var _=Eo;else if(bo(c)){if(es)_=cs;else{_=os;var v=as}}else!(l=c.nodeName)||l.toLowerCase()!==`input`||c.type!==`checkbox`&&c.type!==`radio`?r&&di(r.elementType)&&(_=Eo):_=ss;if(_&&=_(e,r)){xo(s,_,n,i);break e}v&&v(e,c,r)}switch(v=r?sr(r):window,e){case`focusin`:(bo(v)||v.contentEditable===`true`)&&(vs=v,ys=r,bs=null);break;case`focusout`:bs=ys=vs=null;break;case`mousedown`:xs=!0;break;case`contextmenu`:case`mouseup`:case`dragend`:xs=!1,Ss(s,n,i);break;case`selectionchange`:if(_s)break;case`keydown`:case`keyup`:Ss(s,n,i)}var y;if(lo)e:{switch(e){case`compositionstart`:var b=`onCompositionStart`;break e;case`compositionend`:b=`onCompositionEnd`;break e;case`compositionupdate`:b=`onCompositionUpdate`;break e}b=void 0}else vo?go(e,n)&&(b=`onCompositionEnd`):e===`keydown`&&n.keyCode===229&&(b=`onCompositionStart`);b&&(po&&n.locale!==`ko`&&(vo||b!==`onCompositionStart`?b===`onCompositionEnd`&&vo&&(y=ra()):(ea=i,ta=`value`in ea?ea.value:ea.textContent,vo=!0)),v=t6(r,b),0<v.length&&(b=new xa(b,e,null,n,i),s.push({event:b,listeners:v}),(y||(y=_o(n))!==null)&&(b.data=y))),(y=fo?function(e,t){switch(e){case`compositionend`:return _o(t);case`keypress`:return t.which===32?(ho=!0,mo):null;case`textInput`:return(e=t.data)===mo&&ho?null:e;default:return null}}(e,n):function(e,t){if(vo)return e===`compositionend`||!lo&&go(e,t)?(e=ra(),na=ta=ea=null,vo=!1,e):null;switch(e){case`paste`:return null;case`keypress`:if(!(t.ctrlKey||t.altKey||t.metaKey)||t.ctrlKey&&t.altKey){if(t.char&&1<t.char.length)return t.char;if(t.which)return String.fromCharCode(t.which)}return null;case`compositionend`:return po&&t.locale!==`ko`?null:t.data;default:return null}}(e,n))&&(b=t6(r,`onBeforeInput`),0<b.length&&(v=new xa(`onBeforeInput`,`beforeinput`,null,n,i),s.push({event:v,listeners:b}),v.data=y)),function(e,t,n,r,i){if(t===`submit`&&n&&n.stateNode===i){var a=g3((i[Cn]||null).action),o=r.submitter;o&&(t=(t=o[Cn]||null)?g3(t.formAction):o.getAttribute(`formAction`))!==null&&(a=t,o=null);var s=new la(`action`,`action`,null,r,i);e.push({event:s,listeners:[{instance:null,listener:function(){if(r.defaultPrevented){if(s3!==0){var e=new FormData(i,o);gh(n,{pending:!0,data:e,method:i.method,action:a},null,e)}}else typeof a==`function`&&(s.preventDefault(),e=new FormData(i,o),gh(n,{pending:!0,data:e,method:i.method,action:a},a,e))},currentTarget:i}]})}}(s,e,r,n,i)}x3(s,t)})}function e6(e,t,n){return{instance:e,listener:t,currentTarget:n}}function t6(e,t){for(var n=t+`Capture`,r=[];e!==null;){var i=e,a=i.stateNode;if((i=i.tag)!==5&&i!==26&&i!==27||a===null||((i=Ci(e,n))!=null&&r.unshift(e6(e,i,a)),(i=Ci(e,t))!=null&&r.push(e6(e,i,a))),e.tag===3)return r;e=e.return}return[]}function n6(e){if(e===null)return null;do e=e.return;while(e&&e.tag!==5&&e.tag!==27);return e||null}function r6(e,t,n,r,i){for(var a=t._reactName,o=[];n!==null&&n!==r;){var s=n,c=s.alternate,l=s.stateNode;if(s=s.tag,c!==null&&c===r)break;s!==5&&s!==26&&s!==27||l===null||(c=l,i?(l=Ci(n,a))!=null&&o.unshift(e6(n,l,c)):i||(l=Ci(n,a))!=null&&o.push(e6(n,l,c))),n=n.return}o.length!==0&&e.push({event:t,listeners:o})}var i6=/\r\n?/g,a6=/\u0000|\uFFFD/g;function o6(e){return(typeof e==`string`?e:``+e).replace(i6,`
`).replace(a6,``)}function s6(e,t){return t=o6(t),o6(e)===t}function $(e,t,n,r,a,o){switch(n){case`children`:if(typeof r==`string`)t===`body`||t===`textarea`&&r===``||si(e,r);else if(typeof r==`number`||typeof r==`bigint`)t!==`body`&&si(e,``+r);else return;break;case`className`:br(e,`class`,r);break;case`tabIndex`:br(e,`tabindex`,r);break;case`dir`:case`role`:case`viewBox`:case`width`:case`height`:br(e,n,r);break;case`style`:ui(e,r,o);return;case`data`:if(t!==`object`){br(e,`data`,r);break}case`src`:case`href`:if(r===``&&(t!==`a`||n!==`href`)||r==null||typeof r==`function`||typeof r==`symbol`||typeof r==`boolean`){e.removeAttribute(n);break}r=mi(r),e.setAttribute(n,r);break;case`action`:case`formAction`:if(typeof r==`function`){e.setAttribute(n,`javascript:throw new Error('A React form was unexpectedly submitted. If you called form.submit() manually, consider using form.requestSubmit() instead. If you\\'re trying to use event.stopPropagation() in a submit event handler, consider also calling event.preventDefault().')`);break}if(typeof o==`function`&&(n===`formAction`?(t!==`input`&&$(e,t,`name`,a.name,a,null),$(e,t,`formEncType`,a.formEncType,a,null),$(e,t,`formMethod`,a.formMethod,a,null),$(e,t,`formTarget`,a.formTarget,a,null)):($(e,t,`encType`,a.encType,a,null),$(e,t,`method`,a.method,a,null),$(e,t,`target`,a.target,a,null))),r==null||typeof r==`symbol`||typeof r==`boolean`){e.removeAttribute(n);break}r=mi(r),e.setAttribute(n,r);break;case`onClick`:r!=null&&(e.onclick=hi);return;case`onScroll`:r!=null&&Q(`scroll`,e);return;case`onScrollEnd`:r!=null&&Q(`scrollend`,e);return;case`dangerouslySetInnerHTML`:if(r!=null){if(typeof r!=`object`||!(`__html`in r))throw Error(i(61));if((n=r.__html)!=null){if(a.children!=null)throw Error(i(60));o?.__html!==n&&(e.innerHTML=n)}}break;case`multiple`:e.multiple=r&&typeof r!=`function`&&typeof r!=`symbol`;break;case`muted`:e.muted=r&&typeof r!=`function`&&typeof r!=`symbol`;break;case`suppressContentEditableWarning`:case`suppressHydrationWarning`:case`defaultValue`:case`defaultChecked`:case`innerHTML`:case`ref`:case`autoFocus`:break;case`xlinkHref`:if(r==null||typeof r==`function`||typeof r==`boolean`||typeof r==`symbol`){e.removeAttribute(`xlink:href`);break}n=mi(r),e.setAttributeNS(`http://www.w3.org/1999/xlink`,`xlink:href`,n);break;case`contentEditable`:case`spellCheck`:case`draggable`:case`value`:case`autoReverse`:case`externalResourcesRequired`:case`focusable`:case`preserveAlpha`:r!=null&&typeof r!=`function`&&typeof r!=`symbol`?e.setAttribute(n,r):e.removeAttribute(n);break;case`inert`:case`allowFullScreen`:case`async`:case`autoPlay`:case`controls`:case`credentialless`:case`default`:case`defer`:case`disabled`:case`disablePictureInPicture`:case`disableRemotePlayback`:case`formNoValidate`:case`hidden`:case`loop`:case`noModule`:case`noValidate`:case`open`:case`playsInline`:case`readOnly`:case`required`:case`reversed`:case`scoped`:case`seamless`:case`itemScope`:r&&typeof r!=`function`&&typeof r!=`symbol`?e.setAttribute(n,``):e.removeAttribute(n);break;case`capture`:case`download`:!0===r?e.setAttribute(n,``):!1!==r&&r!=null&&typeof r!=`function`&&typeof r!=`symbol`?e.setAttribute(n,r):e.removeAttribute(n);break;case`cols`:case`rows`:case`size`:case`span`:r!=null&&typeof r!=`function`&&typeof r!=`symbol`&&!isNaN(r)&&1<=r?e.setAttribute(n,r):e.removeAttribute(n);break;case`rowSpan`:case`start`:r==null||typeof r==`function`||typeof r==`symbol`||isNaN(r)?e.removeAttribute(n):e.setAttribute(n,r);break;case`popover`:Q(`beforetoggle`,e),Q(`toggle`,e),yr(e,`popover`,r);break;case`xlinkActuate`:xr(e,`http://www.w3.org/1999/xlink`,`xlink:actuate`,r);break;case`xlinkArcrole`:xr(e,`http://www.w3.org/1999/xlink`,`xlink:arcrole`,r);break;case`xlinkRole`:xr(e,`http://www.w3.org/1999/xlink`,`xlink:role`,r);break;case`xlinkShow`:xr(e,`http://www.w3.org/1999/xlink`,`xlink:show`,r);break;case`xlinkTitle`:xr(e,`http://www.w3.org/1999/xlink`,`xlink:title`,r);break;case`xlinkType`:xr(e,`http://www.w3.org/1999/xlink`,`xlink:type`,r);break;case`xmlBase`:xr(e,`http://www.w3.org/XML/1998/namespace`,`xml:base`,r);break;case`xmlLang`:xr(e,`http://www.w3.org/XML/1998/namespace`,`xml:lang`,r);break;case`xmlSpace`:xr(e,`http://www.w3.org/XML/1998/namespace`,`xml:space`,r);break;case`is`:yr(e,`is`,r);break;case`innerText`:case`textContent`:return;default:if(!(2<n.length)||n[0]!==`o`&&n[0]!==`O`||n[1]!==`n`&&n[1]!==`N`)n=fi.get(n)||n,yr(e,n,r);else return}P=!0}function c6(e,t,n,r,a,o){switch(n){case`style`:ui(e,r,o);return;case`dangerouslySetInnerHTML`:if(r!=null){if(typeof r!=`object`||!(`__html`in r))throw Error(i(61));if((n=r.__html)!=null){if(a.children!=null)throw Error(i(60));o?.__html!==n&&(e.innerHTML=n)}}break;case`children`:if(typeof r==`string`)si(e,r);else if(typeof r==`number`||typeof r==`bigint`)si(e,``+r);else return;break;case`onScroll`:r!=null&&Q(`scroll`,e);return;case`onScrollEnd`:r!=null&&Q(`scrollend`,e);return;case`onClick`:r!=null&&(e.onclick=hi);return;case`suppressContentEditableWarning`:case`suppressHydrationWarning`:case`innerHTML`:case`ref`:case`innerText`:case`textContent`:return;default:if(!fr.hasOwnProperty(n))e:{if(n[0]===`o`&&n[1]===`n`&&(a=n.endsWith(`Capture`),o=n.slice(2,a?n.length-7:void 0),t=e[Cn]||null,typeof(t=t==null?null:t[n])==`function`&&e.removeEventListener(o,t,a),typeof r==`function`)){typeof t!=`function`&&t!==null&&(n in e?e[n]=null:e.hasAttribute(n)&&e.removeAttribute(n)),e.addEventListener(o,r,a);break e}P=!0,n in e?e[n]=r:!0===r?e.setAttribute(n,``):yr(e,n,r)}return}P=!0}function l6(e,t,n){switch(t){case`div`:case`span`:case`svg`:case`path`:case`a`:case`g`:case`p`:case`li`:break;case`img`:Q(`error`,e),Q(`load`,e);var r=!1,a=!1,o;for(o in n)if(n.hasOwnProperty(o)){var s=n[o];if(s!=null)switch(o){case`src`:r=!0;break;case`srcSet`:a=!0;break;case`children`:case`dangerouslySetInnerHTML`:throw Error(i(137,t));default:$(e,t,o,s,n,null)}}a&&$(e,t,`srcSet`,n.srcSet,n,null),r&&$(e,t,`src`,n.src,n,null);return;case`input`:Q(`invalid`,e);var c=o=s=a=null,l=null,u=null;for(r in n)if(n.hasOwnProperty(r)){var d=n[r];if(d!=null)switch(r){case`name`:a=d;break;case`type`:s=d;break;case`checked`:l=d;break;case`defaultChecked`:u=d;break;case`value`:o=d;break;case`defaultValue`:c=d;break;case`children`:case`dangerouslySetInnerHTML`:if(d!=null)throw Error(i(137,t));break;default:$(e,t,r,d,n,null)}}ni(e,o,c,l,u,s,a,!1);return;case`select`:for(a in Q(`invalid`,e),r=s=o=null,n)if(n.hasOwnProperty(a)&&(c=n[a])!=null)switch(a){case`value`:o=c;break;case`defaultValue`:s=c;break;case`multiple`:r=c;default:$(e,t,a,c,n,null)}t=o,n=s,e.multiple=!!r,t==null?n!=null&&ii(e,!!r,n,!0):ii(e,!!r,t,!1);return;case`textarea`:for(s in Q(`invalid`,e),o=a=r=null,n)if(n.hasOwnProperty(s)&&(c=n[s])!=null)switch(s){case`value`:r=c;break;case`defaultValue`:a=c;break;case`children`:o=c;break;case`dangerouslySetInnerHTML`:if(c!=null)throw Error(i(91));break;default:$(e,t,s,c,n,null)}oi(e,r,a,o);return;case`option`:for(l in n)n.hasOwnProperty(l)&&(r=n[l])!=null&&(l===`selected`?e.selected=r&&typeof r!=`function`&&typeof r!=`symbol`:$(e,t,l,r,n,null));return;case`dialog`:Q(`beforetoggle`,e),Q(`toggle`,e),Q(`cancel`,e),Q(`close`,e);break;case`iframe`:case`object`:Q(`load`,e);break;case`video`:case`audio`:for(r=0;r<y3.length;r++)Q(y3[r],e);break;case`image`:Q(`error`,e),Q(`load`,e);break;case`details`:Q(`toggle`,e);break;case`embed`:case`source`:case`link`:Q(`error`,e),Q(`load`,e);case`area`:case`base`:case`br`:case`col`:case`hr`:case`keygen`:case`meta`:case`param`:case`track`:case`wbr`:case`menuitem`:for(u in n)if(n.hasOwnProperty(u)&&(r=n[u])!=null)switch(u){case`children`:case`dangerouslySetInnerHTML`:throw Error(i(137,t));default:$(e,t,u,r,n,null)}return;default:if(di(t)){for(d in n)n.hasOwnProperty(d)&&(r=n[d])!==void 0&&c6(e,t,d,r,n,void 0);return}}for(c in n)n.hasOwnProperty(c)&&(r=n[c])!=null&&$(e,t,c,r,n,null)}var u6={};function d6(e,t,n,r){switch(t){case`div`:case`span`:case`svg`:case`path`:case`a`:case`g`:case`p`:case`li`:break;case`input`:var a=null,o=null,s=null,c=null,l=null,u=null,d=null;for(m in n){var f=n[m];if(n.hasOwnProperty(m)&&f!=null)switch(m){case`checked`:case`value`:break;case`defaultValue`:l=f;default:r.hasOwnProperty(m)||$(e,t,m,null,r,f)}}for(var p in r){var m=r[p];if(f=n[p],r.hasOwnProperty(p)&&(m!=null||f!=null))switch(p){case`type`:m!==f&&(P=!0),o=m;break;case`name`:m!==f&&(P=!0),a=m;break;case`checked`:m!==f&&(P=!0),u=m;break;case`defaultChecked`:m!==f&&(P=!0),d=m;break;case`value`:m!==f&&(P=!0),s=m;break;case`defaultValue`:m!==f&&(P=!0),c=m;break;case`children`:case`dangerouslySetInnerHTML`:if(m!=null)throw Error(i(137,t));break;default:m!==f&&$(e,t,p,m,r,f)}}ti(e,s,c,l,u,d,o,a);return;case`select`:for(o in m=s=c=p=null,n)if(l=n[o],n.hasOwnProperty(o)&&l!=null)switch(o){case`value`:break;case`multiple`:m=l;default:r.hasOwnProperty(o)||$(e,t,o,null,r,l)}for(a in r)if(o=r[a],l=n[a],r.hasOwnProperty(a)&&(o!=null||l!=null))switch(a){case`value`:o!==l&&(P=!0),p=o;break;case`defaultValue`:o!==l&&(P=!0),c=o;break;case`multiple`:o!==l&&(P=!0),s=o;default:o!==l&&$(e,t,a,o,r,l)}t=c,n=s,r=m,p==null?!!r!=!!n&&(t==null?ii(e,!!n,n?[]:``,!1):ii(e,!!n,t,!0)):ii(e,!!n,p,!1);return;case`textarea`:for(c in m=p=null,n)if(a=n[c],n.hasOwnProperty(c)&&a!=null&&!r.hasOwnProperty(c))switch(c){case`value`:case`children`:break;default:$(e,t,c,null,r,a)}for(s in r)if(a=r[s],o=n[s],r.hasOwnProperty(s)&&(a!=null||o!=null))switch(s){case`value`:a!==o&&(P=!0),p=a;break;case`defaultValue`:a!==o&&(P=!0),m=a;break;case`children`:break;case`dangerouslySetInnerHTML`:if(a!=null)throw Error(i(91));break;default:a!==o&&$(e,t,s,a,r,o)}ai(e,p,m);return;case`option`:for(var h in n)p=n[h],n.hasOwnProperty(h)&&p!=null&&!r.hasOwnProperty(h)&&(h===`selected`?e.selected=!1:$(e,t,h,null,r,p));for(l in r)p=r[l],m=n[l],r.hasOwnProperty(l)&&p!==m&&(p!=null||m!=null)&&(l===`selected`?(p!==m&&(P=!0),e.selected=p&&typeof p!=`function`&&typeof p!=`symbol`):$(e,t,l,p,r,m));return;case`img`:case`link`:case`area`:case`base`:case`br`:case`col`:case`embed`:case`hr`:case`keygen`:case`meta`:case`param`:case`source`:case`track`:case`wbr`:case`menuitem`:for(var g in n)p=n[g],n.hasOwnProperty(g)&&p!=null&&!r.hasOwnProperty(g)&&$(e,t,g,null,r,p);for(u in r)if(p=r[u],m=n[u],r.hasOwnProperty(u)&&p!==m&&(p!=null||m!=null))switch(u){case`children`:case`dangerouslySetInnerHTML`:if(p!=null)throw Error(i(137,t));break;default:$(e,t,u,p,r,m)}return;default:if(di(t)){for(var _ in n)p=n[_],n.hasOwnProperty(_)&&p!==void 0&&!r.hasOwnProperty(_)&&c6(e,t,_,void 0,r,p);for(d in r)p=r[d],m=n[d],!r.hasOwnProperty(d)||p===m||p===void 0&&m===void 0||c6(e,t,d,p,r,m);return}}for(var v in n)p=n[v],n.hasOwnProperty(v)&&p!=null&&!r.hasOwnProperty(v)&&$(e,t,v,null,r,p);for(f in r)p=r[f],m=n[f],!r.hasOwnProperty(f)||p===m||p==null&&m==null||$(e,t,f,p,r,m)}function f6(e){switch(e){case`css`:case`script`:case`font`:case`img`:case`image`:case`input`:case`link`:return!0;default:return!1}}var p6=null,m6=null;function h6(e){return e.nodeType===9?e:e.ownerDocument}function g6(e){switch(e){case`http://www.w3.org/2000/svg`:return 1;case`http://www.w3.org/1998/Math/MathML`:return 2;default:return 0}}function _6(e,t){if(e===0)switch(t){case`svg`:return 1;case`math`:return 2;default:return 0}return e===1&&t===`foreignObject`?0:e}function v6(e,t,n,r){return n=h6(n).createElement(e),n[Sn]=r,n[Cn]=t,l6(n,e,t),lr(n),n}function y6(e,t){return e===`textarea`||e===`noscript`||typeof t.children==`string`||typeof t.children==`number`||typeof t.children==`bigint`||typeof t.dangerouslySetInnerHTML==`object`&&t.dangerouslySetInnerHTML!==null&&t.dangerouslySetInnerHTML.__html!=null}var b6=null,x6=typeof setTimeout==`function`?setTimeout:void 0,S6=typeof clearTimeout==`function`?clearTimeout:void 0,C6=typeof Promise==`function`?Promise:void 0,w6=typeof requestAnimationFrame==`function`?requestAnimationFrame:x6,T6=typeof queueMicrotask==`function`?queueMicrotask:C6===void 0?x6:function(e){return C6.resolve(null).then(e).catch(E6)};function E6(e){setTimeout(function(){throw e})}function eb(e){return e===`head`}function tb(e,t){var n=t,r=0;do{var i=n.nextSibling;if(e.removeChild(n),i&&i.nodeType===8){if((n=i.data)===`/$`||n===`/&`){if(r===0){e.removeChild(i),t7(t);return}r--}else if(n===`$`||n===`$?`||n===`$~`||n===`$!`||n===`&`)r++;else if(n===`html`)_8(e.ownerDocument.documentElement);else if(n===`head`){n=e.ownerDocument.head,_8(n);for(var a=n.firstChild;a;){var o=a.nextSibling,s=a.nodeName;a[nr]||s===`SCRIPT`||s===`STYLE`||s===`LINK`&&a.rel.toLowerCase()===`stylesheet`||n.removeChild(a),a=o}}else n===`body`&&_8(e.ownerDocument.body)}n=i}while(n);t7(t)}function nb(e,t){var n=e;e=0;do{var r=n.nextSibling;if(n.nodeType===1?t?(n._stashedDisplay=n.style.display,n.style.display=`none`):(n.style.display=n._stashedDisplay||``,n.getAttribute(`style`)===``&&n.removeAttribute(`style`)):n.nodeType===3&&(t?(n._stashedText=n.nodeValue,n.nodeValue=``):n.nodeValue=n._stashedText||``),r&&r.nodeType===8){if((n=r.data)===`/$`){if(e===0)break;e--}else n!==`$`&&n!==`$?`&&n!==`$~`&&n!==`$!`||e++}n=r}while(n)}function rb(e,t,n){if(t=CSS.escape(t)===t?t:`r-`+btoa(t).replace(/=/g,``),e.style.viewTransitionName=t,n!=null&&(e.style.viewTransitionClass=n),(n=getComputedStyle(e)).display===`inline`){if((t=e.getClientRects()).length===1)var r=1;else for(var i=r=0;i<t.length;i++){var a=t[i];0<a.width&&0<a.height&&r++}r===1&&(e=e.style,e.display=t.length===1?`inline-block`:`block`,e.marginTop=`-`+n.paddingTop,e.marginBottom=`-`+n.paddingBottom)}}function ib(e,t){e=e.style,t=t.style;var n=t==null?null:t.hasOwnProperty(`viewTransitionName`)?t.viewTransitionName:t.hasOwnProperty(`view-transition-name`)?t[`view-transition-name`]:null;e.viewTransitionName=n==null||typeof n==`boolean`?``:(``+n).trim(),n=t==null?null:t.hasOwnProperty(`viewTransitionClass`)?t.viewTransitionClass:t.hasOwnProperty(`view-transition-class`)?t[`view-transition-class`]:null,e.viewTransitionClass=n==null||typeof n==`boolean`?``:(``+n).trim(),e.display===`inline-block`&&(t==null?e.display=e.margin=``:(n=t.display,e.display=n==null||typeof n==`boolean`?``:n,(n=t.margin)==null?(n=t.hasOwnProperty(`marginTop`)?t.marginTop:t[`margin-top`],e.marginTop=n==null||typeof n==`boolean`?``:n,t=t.hasOwnProperty(`marginBottom`)?t.marginBottom:t[`margin-bottom`],e.marginBottom=t==null||typeof t==`boolean`?``:t):e.margin=n))}function ab(e,t,n){return n=n.ownerDocument.defaultView,{rect:e,abs:t.position===`absolute`||t.position===`fixed`,clip:t.clipPath!==`none`||t.overflow!==`visible`||t.filter!==`none`||t.mask!==`none`||t.mask!==`none`||t.borderRadius!==`0px`,view:0<=e.bottom&&0<=e.right&&e.top<=n.innerHeight&&e.left<=n.innerWidth}}function ob(e){return ab(e.getBoundingClientRect(),getComputedStyle(e),e)}function sb(e){var t=e.getBoundingClientRect();t=new DOMRect(t.x+2e4,t.y+2e4,t.width,t.height);var n=getComputedStyle(e);return ab(t,n,e)}function cb(e){return e.documentElement.clientHeight}function lb(e){this.addEventListener(`load`,e),this.addEventListener(`error`,e)}function ub(e,t){this._scope=document.documentElement,this._selector=`::view-transition-`+e+`(`+t+`)`}function db(e){return{name:e,group:new ub(`group`,e),imagePair:new ub(`image-pair`,e),old:new ub(`old`,e),new:new ub(`new`,e)}}function fb(e){this._fragmentFiber=e,this._observers=this._eventListeners=null}function pb(e,t,n,r){return g(e).addEventListener(t,n,r),!1}function mb(e,t,n,r){return g(e).removeEventListener(t,n,r),!1}function hb(e){return e!=null&&typeof e!=`boolean`&&(!0===e.once||e.signal instanceof AbortSignal)?{capture:e.capture,passive:e.passive}:e}function gb(e){return e==null?`c=0`:typeof e==`boolean`?`c=`+(e?`1`:`0`):`c=`+(e.capture?`1`:`0`)}function _b(e,t,n,r){if(e.length===0)return-1;r=gb(r);for(var i=0;i<e.length;i++){var a=e[i];if(a.type===t&&a.listener===n&&gb(a.optionsOrUseCapture)===r)return i}return-1}function vb(e,t){return e.tag!==6&&(e=g(e),function(e,t){function n(){r=!0}if(e.ownerDocument.activeElement===e)return!0;var r=!1;try{e.ownerDocument.addEventListener(`focus`,n,!0),(e.focus||HTMLElement.prototype.focus).call(e,t)}finally{e.ownerDocument.removeEventListener(`focus`,n,!0)}return r}(e,t))}function yb(e,t){return t.push(e),!1}function bb(e,t){return e.tag===6?!1:(e=g(e))===t||e.contains(t)?(t.blur(),!0):!1}function xb(e,t){return e.tag===6||(e=g(e),t.observe(e)),!1}ub.prototype.animate=function(e,t){return t=typeof t==`number`?{duration:t}:C({},t),t.pseudoElement=this._selector,this._scope.animate(e,t)},ub.prototype.getAnimations=function(){for(var e=this._scope,t=this._selector,n=e.getAnimations({subtree:!0}),r=[],i=0;i<n.length;i++){var a=n[i].effect;a!==null&&a.target===e&&a.pseudoElement===t&&r.push(n[i])}return r},ub.prototype.getComputedStyle=function(){return getComputedStyle(this._scope,this._selector)},fb.prototype.addEventListener=function(e,t,n){var r=null,i=null;if(!(n!=null&&typeof n!=`boolean`&&(r=n.signal||null)!==null&&r.aborted)){this._eventListeners===null&&(this._eventListeners=[]);var a=this._eventListeners;if(_b(a,e,t,n)===-1){var o=this,s=t;n!=null&&typeof n!=`boolean`&&!0===n.once&&(s=function(r){o.removeEventListener(e,t,n),typeof t==`function`?t.call(this,r):t.handleEvent(r)}),r!==null&&(i=o.removeEventListener.bind(o,e,t,n),r.addEventListener(`abort`,i,{once:!0}),i=r.removeEventListener.bind(r,`abort`,i)),r=hb(n),a.push({type:e,listener:t,optionsOrUseCapture:n,attachedListener:s,cleanup:i}),u(this._fragmentFiber.child,!1,pb,e,s,r)}this._eventListeners=a}},fb.prototype.removeEventListener=function(e,t,n){var r=this._eventListeners;if(r!==null&&(t=_b(r,e,t,n))!==-1){var i=r[t];n=i.attachedListener;var a=i.cleanup;i=hb(i.optionsOrUseCapture),u(this._fragmentFiber.child,!1,mb,e,n,i),r.splice(t,1),a!==null&&a()}},fb.prototype.dispatchEvent=function(e){var t=f(this._fragmentFiber);if(t===null)return!0;t=g(t);var n=this._eventListeners;if(n!==null&&0<n.length||!e.bubbles){var r=t.nodeType===9?t.createComment(``):document.createTextNode(``);if(n)for(var i=0;i<n.length;i++){var a=n[i];r.addEventListener(a.type,a.attachedListener,hb(a.optionsOrUseCapture))}if(t.appendChild(r),e=r.dispatchEvent(e),n)for(i=0;i<n.length;i++)a=n[i],r.removeEventListener(a.type,a.attachedListener,hb(a.optionsOrUseCapture));return t.removeChild(r),e}return t.dispatchEvent(e)},fb.prototype.focus=function(e){u(this._fragmentFiber.child,!0,vb,e,void 0,void 0)},fb.prototype.focusLast=function(e){var t=[];u(this._fragmentFiber.child,!0,yb,t,void 0,void 0);for(var n=t.length-1;0<=n&&!vb(t[n],e);n--);},fb.prototype.blur=function(){var e=f(this._fragmentFiber);e!==null&&(e=g(e),(e=h6(e).activeElement)!==null&&u(this._fragmentFiber.child,!1,bb,e,void 0,void 0))},fb.prototype.observeUsing=function(e){this._observers===null&&(this._observers=new Set),this._observers.add(e),u(this._fragmentFiber.child,!1,xb,e,void 0,void 0)},fb.prototype.unobserveUsing=function(e){var t=this._observers;if(t!==null&&t.has(e)){t.delete(e),u(this._fragmentFiber.child,!1,Sb,e,void 0,void 0);for(var n=t=0;n<Cb.length;n++){var r=Cb[n];r.fragmentInstance===this&&r.observer===e?e.unobserve(r.instance):Cb[t++]=r}Cb.length=t}};function Sb(e,t){return e.tag===6||(e=g(e),t.unobserve(e)),!1}var Cb=[],wb=!1;function Tb(e,t){if(e.tag===6){e=e.stateNode;var n=e.ownerDocument.createRange();n.selectNodeContents(e),t.push.apply(t,n.getClientRects())}else e=g(e),t.push.apply(t,e.getClientRects());return!1}function Eb(e,t){var n=e.ownerDocument.createRange();n.selectNodeContents(e),e=n.getBoundingClientRect(),window.scrollTo(window.scrollX+e.left,t?window.scrollY+e.top:window.scrollY+e.bottom-window.innerHeight)}fb.prototype.getClientRects=function(){var e=[];return u(this._fragmentFiber.child,!1,Tb,e,void 0,void 0),e},fb.prototype.getRootNode=function(e){var t=f(this._fragmentFiber);return t===null?this:g(t).getRootNode(e)},fb.prototype.compareDocumentPosition=function(e){var t=f(this._fragmentFiber);if(t===null)return Node.DOCUMENT_POSITION_DISCONNECTED;var n=[];u(this._fragmentFiber.child,!1,yb,n,void 0,void 0);var r=g(t);if(n.length===0){if(n=r,p(this._fragmentFiber)){e:{for(t=this._fragmentFiber.return;t!==null;){if(t.tag===4){t=t.stateNode.containerInfo;break e}if(t.tag===3||t.tag===5||t.tag===27)break;t=t.return}t=null}t!=null&&(n=t)}t=this._fragmentFiber;var i=r=n.compareDocumentPosition(e);return n===e?i=Node.DOCUMENT_POSITION_CONTAINS:r&Node.DOCUMENT_POSITION_CONTAINED_BY&&((n=m(t)[1])===null?i=Node.DOCUMENT_POSITION_PRECEDING:(e=g(n).compareDocumentPosition(e),i=e===0||e&Node.DOCUMENT_POSITION_FOLLOWING?Node.DOCUMENT_POSITION_FOLLOWING:Node.DOCUMENT_POSITION_PRECEDING)),i|=Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC}t=g(n[0]),i=g(n[n.length-1]);var a=p(this._fragmentFiber)?t.parentElement:r;if(a==null)return Node.DOCUMENT_POSITION_DISCONNECTED;r=a.compareDocumentPosition(t)&Node.DOCUMENT_POSITION_CONTAINED_BY,a=a.compareDocumentPosition(i)&Node.DOCUMENT_POSITION_CONTAINED_BY;var o=t.compareDocumentPosition(e),s=i.compareDocumentPosition(e),c=o&Node.DOCUMENT_POSITION_CONTAINED_BY||s&Node.DOCUMENT_POSITION_CONTAINED_BY;return s=r&&a&&o&Node.DOCUMENT_POSITION_FOLLOWING&&s&Node.DOCUMENT_POSITION_PRECEDING,(t=r&&t===e||a&&i===e||c||s?Node.DOCUMENT_POSITION_CONTAINED_BY:!r&&t===e||!a&&i===e?Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC:o)&Node.DOCUMENT_POSITION_DISCONNECTED||t&Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC||function(e,t,n,r,i){var a=ar(i);if(e&Node.DOCUMENT_POSITION_CONTAINED_BY){if(n=!!a)e:{for(;a!==null;){if(a.tag===7&&(a===t||a.alternate===t)){n=!0;break e}a=a.return}n=!1}return n}if(e&Node.DOCUMENT_POSITION_CONTAINS){if(a===null)return a=i.ownerDocument,i===a||i===a.documentElement||i===a.body;e:{for(a=t,t=f(t);a!==null;){if(!(a.tag!==5&&a.tag!==3&&a.tag!==27||a!==t&&a.alternate!==t)){a=!0;break e}a=a.return}a=!1}return a}return e&Node.DOCUMENT_POSITION_PRECEDING?((t=!!a)&&!(t=a===n)&&((t=S(n,a,x))===null?t=!1:(u(t,!0,y,a,n),a=_,_=null,t=a!==null)),t):e&Node.DOCUMENT_POSITION_FOLLOWING?((t=!!a)&&!(t=a===r)&&((t=S(r,a,x))===null?t=!1:(u(t,!0,b,a,r),a=_,v=_=null,t=a!==null)),t):!1}(t,this._fragmentFiber,n[0],n[n.length-1],e)?t:Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC},fb.prototype.scrollIntoView=function(e){if(typeof e==`object`)throw Error(i(566));var t=[];u(this._fragmentFiber.child,!1,yb,t,void 0,void 0);var n=!1!==e;if(t.length===0){var r=m(this._fragmentFiber);if((r=n?r[1]||r[0]||f(this._fragmentFiber):r[0]||r[1])===null)return;if(r.tag===6){e=g(r),Eb(e,n);return}if((r=g(r)).nodeType!==9){if(r.nodeType===11){(n=`host`in r?r.host:null)!==null&&n.scrollIntoView(e);return}r.scrollIntoView(e)}}for(r=n?t.length-1:0;r!==(n?-1:t.length);){var a=t[r];a.tag===6?(a=g(a),Eb(a,n)):g(a).scrollIntoView(e),r+=n?-1:1}};function e8(e,t){return e=g(e),t8(e,t),!1}function t8(e,t){e.reactFragments??=new Set,e.reactFragments.add(t)}function n8(e,t){var n=t._eventListeners;if(n!==null)for(var r=0;r<n.length;r++){var i=n[r];e.addEventListener(i.type,i.attachedListener,hb(i.optionsOrUseCapture))}e.nodeType!==3&&((n=t._observers)!==null&&n.forEach(function(n){for(var r=0,i=0;i<Cb.length;i++){var a=Cb[i];(a.fragmentInstance!==t||a.observer!==n||a.instance!==e)&&(Cb[r++]=a)}Cb.length=r,n.observe(e)}),t8(e,t))}function r8(e,t){var n=t._eventListeners;if(n!==null)for(var r=0;r<n.length;r++){var i=n[r];e.removeEventListener(i.type,i.attachedListener,hb(i.optionsOrUseCapture))}e.nodeType!==3&&((n=t._observers)!==null&&n.forEach(function(n){typeof n.rootMargin==`string`?function(e,t,n){Cb.push({fragmentInstance:e,observer:t,instance:n}),wb||(wb=!0,function(e){w6(function(){w6(function(t){return e(t)})})}(function(){wb=!1;var e=Cb;Cb=[];for(var t=0;t<e.length;t++){var n=e[t];n.observer.unobserve(n.instance)}}))}(t,n,e):n.unobserve(e)}),e.reactFragments!=null&&e.reactFragments.delete(t))}function i8(e){var t=e.firstChild;for(t&&t.nodeType===10&&(t=t.nextSibling);t;){var n=t;switch(t=t.nextSibling,n.nodeName){case`HTML`:case`HEAD`:case`BODY`:i8(n),ir(n);continue;case`SCRIPT`:case`STYLE`:continue;case`LINK`:if(n.rel.toLowerCase()===`stylesheet`)continue}e.removeChild(n)}}function a8(e,t,n,r){for(;e.nodeType===1;){var i=n;if(e.nodeName.toLowerCase()!==t.toLowerCase()){if(!r&&(e.nodeName!==`INPUT`||e.type!==`hidden`))break}else if(!r){if(t===`input`&&e.type===`hidden`){var a=i.name==null?null:``+i.name;if(i.type===`hidden`&&e.getAttribute(`name`)===a)return e}else return e}else if(!e[nr])switch(t){case`meta`:if(!e.hasAttribute(`itemprop`))break;return e;case`link`:if((a=e.getAttribute(`rel`))===`stylesheet`&&e.hasAttribute(`data-precedence`)||a!==i.rel||e.getAttribute(`href`)!==(i.href==null||i.href===``?null:i.href)||e.getAttribute(`crossorigin`)!==(i.crossOrigin==null?null:i.crossOrigin)||e.getAttribute(`title`)!==(i.title==null?null:i.title))break;return e;case`style`:if(e.hasAttribute(`data-precedence`))break;return e;case`script`:if(((a=e.getAttribute(`src`))!==(i.src==null?null:i.src)||e.getAttribute(`type`)!==(i.type==null?null:i.type)||e.getAttribute(`crossorigin`)!==(i.crossOrigin==null?null:i.crossOrigin))&&a&&e.hasAttribute(`async`)&&!e.hasAttribute(`itemprop`))break;return e;default:return e}if((e=d8(e.nextSibling))===null)break}return null}function o8(e,t,n){if(t===``)return null;for(;e.nodeType!==3;)if((e.nodeType!==1||e.nodeName!==`INPUT`||e.type!==`hidden`)&&!n||(e=d8(e.nextSibling))===null)return null;return e}function s8(e,t){for(;e.nodeType!==8;)if((e.nodeType!==1||e.nodeName!==`INPUT`||e.type!==`hidden`)&&!t||(e=d8(e.nextSibling))===null)return null;return e}function c8(e){return e.data===`$?`||e.data===`$~`}function l8(e){return e.data===`$!`||e.data===`$?`&&e.ownerDocument.readyState!==`loading`}function u8(e,t){var n=e.ownerDocument;if(e.data===`$~`)e._reactRetry=t;else if(e.data!==`$?`||n.readyState!==`loading`)t();else{var r=function(){t(),n.removeEventListener(`DOMContentLoaded`,r)};n.addEventListener(`DOMContentLoaded`,r),e._reactRetry=r}}function d8(e){for(;e!=null;e=e.nextSibling){var t=e.nodeType;if(t===1||t===3)break;if(t===8){if((t=e.data)===`$`||t===`$!`||t===`$?`||t===`$~`||t===`&`||t===`F!`||t===`F`)break;if(t===`/$`||t===`/&`)return null}}return e}var f8=null;function p8(e){e=e.nextSibling;for(var t=0;e;){if(e.nodeType===8){var n=e.data;if(n===`/$`||n===`/&`){if(t===0)return d8(e.nextSibling);t--}else n!==`$`&&n!==`$!`&&n!==`$?`&&n!==`$~`&&n!==`&`||t++}e=e.nextSibling}return null}function m8(e){e=e.previousSibling;for(var t=0;e;){if(e.nodeType===8){var n=e.data;if(n===`$`||n===`$!`||n===`$?`||n===`$~`||n===`&`){if(t===0)return e;t--}else n!==`/$`&&n!==`/&`||t++}e=e.previousSibling}return null}function h8(e,t,n){switch(t=h6(n),e){case`html`:if(!(e=t.documentElement))throw Error(i(452));return e;case`head`:if(!(e=t.head))throw Error(i(453));return e;case`body`:if(!(e=t.body))throw Error(i(454));return e;default:throw Error(i(451))}}function g8(e,t,n){for(var r in n){var i=n[r];n.hasOwnProperty(r)&&i!=null&&$(e,t,r,null,u6,i)}n.dangerouslySetInnerHTML!=null&&(e.textContent=``),e.onclick===hi&&(e.onclick=null),ir(e)}function _8(e){for(var t=e.attributes;t.length;)e.removeAttributeNode(t[0]);ir(e)}var v8=new Map,y8=new Set;function b8(e){if(typeof e.getRootNode==`function`){var t=e.getRootNode();if(t.nodeType===9||t.nodeType===11)return t}return e.nodeType===9?e:e.ownerDocument}var x8=j.d;j.d={f:function(){var e=x8.f(),t=w2();return e||t},r:function(e){var t=or(e);t!==null&&t.tag===5&&t.type===`form`?vh(t):x8.r(e)},D:function(e){x8.D(e),C8(`dns-prefetch`,e,null)},C:function(e,t){x8.C(e,t),C8(`preconnect`,e,t)},L:function(e,t,n){x8.L(e,t,n);var r=S8;if(r&&e&&t){var i=`link[rel="preload"][as="`+ei(t)+`"]`;t===`image`&&n&&n.imageSrcSet?(i+=`[imagesrcset="`+ei(n.imageSrcSet)+`"]`,typeof n.imageSizes==`string`&&(i+=`[imagesizes="`+ei(n.imageSizes)+`"]`)):i+=`[href="`+ei(e)+`"]`;var a=i;switch(t){case`style`:a=T8(e);break;case`script`:a=nx(e)}if(!(v8.has(a)||(e=C({rel:`preload`,href:t===`image`&&n&&n.imageSrcSet?void 0:e,as:t},n),v8.set(a,e),r.querySelector(i)!==null||t===`style`&&r.querySelector(E8(a))||t===`script`&&r.querySelector(rx(a))))){var o=r.createElement(`link`);l6(o,`link`,e),t===`style`&&(o[rr]=!0,o.onload=o.onerror=function(){ur(o)}),lr(o),r.head.appendChild(o)}}},m:function(e,t){x8.m(e,t);var n=S8;if(n&&e){var r=t&&typeof t.as==`string`?t.as:`script`,i=`link[rel="modulepreload"][as="`+ei(r)+`"][href="`+ei(e)+`"]`,a=i;switch(r){case`audioworklet`:case`paintworklet`:case`serviceworker`:case`sharedworker`:case`worker`:case`script`:a=nx(e)}if(!v8.has(a)&&(e=C({rel:`modulepreload`,href:e},t),v8.set(a,e),n.querySelector(i)===null)){switch(r){case`audioworklet`:case`paintworklet`:case`serviceworker`:case`sharedworker`:case`worker`:case`script`:if(n.querySelector(rx(a)))return}r=n.createElement(`link`),l6(r,`link`,e),lr(r),n.head.appendChild(r)}}},X:function(e,t){x8.X(e,t);var n=S8;if(n&&e){var r=cr(n).hoistableScripts,i=nx(e),a=r.get(i);a||((a=n.querySelector(rx(i)))||(e=C({src:e,async:!0},t),(t=v8.get(i))&&sx(e,t),a=n.createElement(`script`),lr(a),l6(a,`link`,e),n.head.appendChild(a)),a={type:`script`,instance:a,count:1,state:null},r.set(i,a))}},S:function(e,t,n){x8.S(e,t,n);var r=S8;if(r&&e){var i=cr(r).hoistableStyles,a=T8(e);t||=`default`;var o=i.get(a);if(!o){var s={loading:0,preload:null};if(o=r.querySelector(E8(a)))s.loading=5;else{e=C({rel:`stylesheet`,href:e,"data-precedence":t},n),(n=v8.get(a))&&ox(e,n);var c=o=r.createElement(`link`);lr(c),l6(c,`link`,e),c._p=new Promise(function(e,t){c.onload=e,c.onerror=t}),c.addEventListener(`load`,function(){s.loading|=1}),c.addEventListener(`error`,function(){s.loading|=2}),s.loading|=4,ax(o,t,r)}o={type:`stylesheet`,instance:o,count:1,state:s},i.set(a,o)}}},M:function(e,t){x8.M(e,t);var n=S8;if(n&&e){var r=cr(n).hoistableScripts,i=nx(e),a=r.get(i);a||((a=n.querySelector(rx(i)))||(e=C({src:e,async:!0,type:`module`},t),(t=v8.get(i))&&sx(e,t),a=n.createElement(`script`),lr(a),l6(a,`link`,e),n.head.appendChild(a)),a={type:`script`,instance:a,count:1,state:null},r.set(i,a))}}};var S8=typeof document>`u`?null:document;function C8(e,t,n){var r=S8;if(r&&typeof t==`string`&&t){var i=ei(t);i=`link[rel="`+e+`"][href="`+i+`"]`,typeof n==`string`&&(i+=`[crossorigin="`+n+`"]`),y8.has(i)||(y8.add(i),e={rel:e,crossOrigin:n,href:t},r.querySelector(i)===null&&(t=r.createElement(`link`),l6(t,`link`,e),lr(t),r.head.appendChild(t)))}}function w8(e,t,n,r){var a=(a=we.current)?b8(a):null;if(!a)throw Error(i(446));switch(e){case`meta`:case`title`:return null;case`style`:return typeof n.precedence==`string`&&typeof n.href==`string`?(n=T8(n.href),t=cr(a).hoistableStyles,(r=t.get(n))||(r={type:`style`,instance:null,count:0,state:null},t.set(n,r)),r):{type:`void`,instance:null,count:0,state:null};case`link`:if(n.rel===`stylesheet`&&typeof n.href==`string`&&typeof n.precedence==`string`){e=T8(n.href);var o=cr(a).hoistableStyles,s=o.get(e);if(s||(a=a.ownerDocument||a,s={type:`stylesheet`,instance:null,count:0,state:{loading:0,preload:null}},o.set(e,s),(o=a.querySelector(E8(e)))?o._p||(s.instance=o,s.state.loading=5):((o=v8.get(e))||(o={rel:`preload`,as:`style`,href:n.href,crossOrigin:n.crossOrigin,integrity:n.integrity,media:n.media,hrefLang:n.hrefLang,referrerPolicy:n.referrerPolicy},v8.set(e,o)),tx(a,e,o,s.state))),t&&r===null)throw Error(i(528,``));return s}if(t&&r!==null)throw Error(i(529,``));return null;case`script`:return t=n.async,typeof(n=n.src)==`string`&&t&&typeof t!=`function`&&typeof t!=`symbol`?(n=nx(n),t=cr(a).hoistableScripts,(r=t.get(n))||(r={type:`script`,instance:null,count:0,state:null},t.set(n,r)),r):{type:`void`,instance:null,count:0,state:null};default:throw Error(i(444,e))}}function T8(e){return`href="`+ei(e)+`"`}function E8(e){return`link[rel="stylesheet"][`+e+`]`}function ex(e){return C({},e,{"data-precedence":e.precedence,precedence:null})}function tx(e,t,n,r){if(t=e.querySelector(`link[rel="preload"][as="style"][`+t+`]`)){if(!0!==t[rr]){r.loading=1;return}}else t=e.createElement(`link`),t[rr]=!0,t.onload=t.onerror=ur.bind(null,t),l6(t,`link`,n),lr(t),e.head.appendChild(t);r.preload=t,t.addEventListener(`load`,function(){return r.loading|=1}),t.addEventListener(`error`,function(){return r.loading|=2})}function nx(e){return`[src="`+ei(e)+`"]`}function rx(e){return`script[async]`+e}function ix(e,t,n){if(t.count++,t.instance===null)switch(t.type){case`style`:var r=e.querySelector(`style[data-href~="`+ei(n.href)+`"]`);if(r)return t.instance=r,lr(r),r;var a=C({},n,{"data-href":n.href,"data-precedence":n.precedence,href:null,precedence:null});return r=(e.ownerDocument||e).createElement(`style`),lr(r),l6(r,`style`,a),ax(r,n.precedence,e),t.instance=r;case`stylesheet`:a=T8(n.href);var o=e.querySelector(E8(a));if(o)return t.state.loading|=4,t.instance=o,lr(o),o;r=ex(n),(a=v8.get(a))&&ox(r,a),o=(e.ownerDocument||e).createElement(`link`),lr(o);var s=o;return s._p=new Promise(function(e,t){s.onload=e,s.onerror=t}),l6(o,`link`,r),t.state.loading|=4,ax(o,n.precedence,e),t.instance=o;case`script`:return o=nx(n.src),(a=e.querySelector(rx(o)))?(t.instance=a,lr(a),a):(r=n,(a=v8.get(o))&&(r=C({},n),sx(r,a)),e=e.ownerDocument||e,a=e.createElement(`script`),lr(a),l6(a,`link`,r),e.head.appendChild(a),t.instance=a);case`void`:return null;default:throw Error(i(443,t.type))}else t.type===`stylesheet`&&!(t.state.loading&4)&&(r=t.instance,t.state.loading|=4,ax(r,n.precedence,e));return t.instance}function ax(e,t,n){for(var r=n.querySelectorAll(`link[rel="stylesheet"][data-precedence],style[data-precedence]`),i=r.length?r[r.length-1]:null,a=i,o=0;o<r.length;o++){var s=r[o];if(s.dataset.precedence===t)a=s;else if(a!==i)break}a?a.parentNode.insertBefore(e,a.nextSibling):(t=n.nodeType===9?n.head:n).insertBefore(e,t.firstChild)}function ox(e,t){e.crossOrigin??=t.crossOrigin,e.referrerPolicy??=t.referrerPolicy,e.title??=t.title}function sx(e,t){e.crossOrigin??=t.crossOrigin,e.referrerPolicy??=t.referrerPolicy,e.integrity??=t.integrity}var cx=null;function lx(e,t,n){if(cx===null){var r=new Map,i=cx=new Map;i.set(n,r)}else i=cx,(r=i.get(n))||(r=new Map,i.set(n,r));if(r.has(e))return r;for(r.set(e,null),n=n.getElementsByTagName(e),i=0;i<n.length;i++){var a=n[i];if(!(a[nr]||a[Sn]||e===`link`&&a.getAttribute(`rel`)===`stylesheet`)&&a.namespaceURI!==`http://www.w3.org/2000/svg`){var o=a.getAttribute(t)||``;o=e+o;var s=r.get(o);s?s.push(a):r.set(o,[a])}}return r}function ux(e,t,n){(e=e.ownerDocument||e).head.insertBefore(n,t===`title`?e.querySelector(`head > title`):null)}function dx(e,t){return e===`img`&&t.src!=null&&t.src!==``&&t.onLoad==null&&t.loading!==`lazy`}function fx(e){return!(e.type===`stylesheet`&&!(e.state.loading&3))}function px(e){return(e.width||100)*(e.height||100)*(typeof devicePixelRatio==`number`?devicePixelRatio:1)*.25}function mx(e,t){typeof t.decode==`function`&&(e.imgCount++,t.complete||(e.imgBytes+=px(t),e.suspenseyImages.push(t)),e=yx.bind(e),t.decode().then(e,e))}function hx(e,t,n,r){if(n.type===`stylesheet`&&(typeof r.media!=`string`||!1!==matchMedia(r.media).matches)&&!(n.state.loading&4)){if(n.instance===null){var i=T8(r.href),a=t.querySelector(E8(i));if(a){typeof(t=a._p)==`object`&&t&&typeof t.then==`function`&&(e.count++,e=vx.bind(e),t.then(e,e)),n.state.loading|=4,n.instance=a,lr(a);return}a=t.ownerDocument||t,r=ex(r),(i=v8.get(i))&&ox(r,i),a=a.createElement(`link`),lr(a);var o=a;o._p=new Promise(function(e,t){o.onload=e,o.onerror=t}),l6(a,`link`,r),n.instance=a}e.stylesheets===null&&(e.stylesheets=new Map),e.stylesheets.set(n,t),(t=n.state.preload)&&!(n.state.loading&3)&&(e.count++,n=vx.bind(e),t.addEventListener(`load`,n),t.addEventListener(`error`,n))}}var gx=0;function _x(e){if(e.count===0&&(e.imgCount===0||!e.waitingForImages)){if(e.stylesheets)xx(e,e.stylesheets);else if(e.unsuspend){var t=e.unsuspend;e.unsuspend=null,t()}}}function vx(){this.count--,_x(this)}function yx(){this.imgCount--,_x(this)}var bx=null;function xx(e,t){e.stylesheets=null,e.unsuspend!==null&&(e.count++,bx=new Map,t.forEach(Sx,e),bx=null,vx.call(e))}function Sx(e,t){if(!(t.state.loading&4)){var n=bx.get(e);if(n)var r=n.get(null);else{n=new Map,bx.set(e,n);for(var i=e.querySelectorAll(`link[data-precedence],style[data-precedence]`),a=0;a<i.length;a++){var o=i[a];(o.nodeName===`LINK`||o.getAttribute(`media`)!==`not all`)&&(n.set(o.dataset.precedence,o),r=o)}r&&n.set(null,r)}i=t.instance,o=i.getAttribute(`data-precedence`),(a=n.get(o)||r)===r&&n.set(null,i),n.set(o,i),this.count++,r=vx.bind(this),i.addEventListener(`load`,r),i.addEventListener(`error`,r),a?a.parentNode.insertBefore(i,a.nextSibling):(e=e.nodeType===9?e.head:e).insertBefore(i,e.firstChild),t.state.loading|=4}}var Cx={$$typeof:ne,Provider:null,Consumer:null,_currentValue:_e,_currentValue2:_e,_threadCount:0};function wx(e,t,n,r,i,a,o,s,c){this.tag=1,this.containerInfo=e,this.pingCache=this.current=this.pendingChildren=null,this.timeoutHandle=-1,this.callbackNode=this.next=this.pendingContext=this.context=this.cancelPendingCommit=null,this.callbackPriority=0,this.expirationTimes=pn(-1),this.entangledLanes=this.shellSuspendCounter=this.errorRecoveryDisabledLanes=this.expiredLanes=this.warmLanes=this.pingedLanes=this.suspendedLanes=this.pendingLanes=0,this.entanglements=pn(0),this.hiddenUpdates=pn(null),this.identifierPrefix=r,this.onUncaughtError=i,this.onCaughtError=a,this.onRecoverableError=o,this.pooledCache=null,this.pooledCacheLanes=0,this.formState=c,this.transitionTypes=null,this.incompleteTransitions=new Map}function Tx(e,t,n,r,i,a){i=function(e){return e?e=Tc:Tc}(i),r.context===null?r.context=i:r.pendingContext=i,r=lf(t),r.payload={element:n},(a=a===void 0?null:a)!==null&&(r.callback=a),(n=uf(e,r,t))!==null&&(y2(n,e,t),df(n,e,t))}function Ex(e,t){if((e=e.memoizedState)!==null&&e.dehydrated!==null){var n=e.retryLane;e.retryLane=n!==0&&n<t?n:t}}function e5(e,t){Ex(e,t),(e=e.alternate)&&Ex(e,t)}function t5(e){if(e.tag===13||e.tag===31){var t=Sc(e,67108864);t!==null&&y2(t,e,67108864),e5(e,67108864)}}function n5(e){if(e.tag===13||e.tag===31){var t=g2();t=_n(t);var n=Sc(e,t);n!==null&&y2(n,e,t),e5(e,t)}}var r5=!0;function i5(e,t,n,r){var i=A.T;A.T=null;var a=j.p;try{j.p=2,o5(e,t,n,r)}finally{j.p=a,A.T=i}}function a5(e,t,n,r){var i=A.T;A.T=null;var a=j.p;try{j.p=8,o5(e,t,n,r)}finally{j.p=a,A.T=i}}function o5(e,t,n,r){if(r5){var i=s5(r);if(i===null)E3(e,t,r,c5,n),y5(e,r);else if(function(e,t,n,r,i){switch(t){case`focusin`:return f5=b5(f5,e,t,n,r,i),!0;case`dragenter`:return p5=b5(p5,e,t,n,r,i),!0;case`mouseover`:return m5=b5(m5,e,t,n,r,i),!0;case`pointerover`:var a=i.pointerId;return h5.set(a,b5(h5.get(a)||null,e,t,n,r,i)),!0;case`gotpointercapture`:return a=i.pointerId,g5.set(a,b5(g5.get(a)||null,e,t,n,r,i)),!0}return!1}(i,e,t,n,r))r.stopPropagation();else if(y5(e,r),t&4&&-1<v5.indexOf(e)){for(;i!==null;){var a=or(i);if(a!==null)switch(a.tag){case 3:if((a=a.stateNode).current.memoizedState.isDehydrated){var o=sn(a.pendingLanes);if(o!==0){var s=a;for(s.pendingLanes|=2,s.entangledLanes|=2;o;){var c=1<<31-en(o);s.entanglements[1]|=c,o&=~c}c3(a),!(q&6)&&(t2=ht()+500,l3(0,!1))}}break;case 31:case 13:(s=Sc(a,2))!==null&&y2(s,a,2),w2(),e5(a,2)}if((a=s5(r))===null&&E3(e,t,r,c5,n),a===i)break;i=a}i!==null&&r.stopPropagation()}else E3(e,t,r,null,n)}}function s5(e){return e=_i(e),l5(e)}var c5=null;function l5(e){if(c5=null,(e=ar(e))!==null){var t=a(e);if(t===null)e=null;else{var n=t.tag;if(n===13){if((e=o(t))!==null)return e;e=null}else if(n===31){if((e=s(t))!==null)return e;e=null}else if(n===3){if(t.stateNode.current.memoizedState.isDehydrated)return t.tag===3?t.stateNode.containerInfo:null;e=null}else t!==e&&(e=null)}}return c5=e,null}function u5(e){switch(e){case`beforetoggle`:case`cancel`:case`click`:case`close`:case`contextmenu`:case`copy`:case`cut`:case`auxclick`:case`dblclick`:case`dragend`:case`dragstart`:case`drop`:case`focusin`:case`focusout`:case`input`:case`invalid`:case`keydown`:case`keypress`:case`keyup`:case`mousedown`:case`mouseup`:case`paste`:case`pause`:case`play`:case`pointercancel`:case`pointerdown`:case`pointerup`:case`ratechange`:case`reset`:case`seeked`:case`submit`:case`toggle`:case`touchcancel`:case`touchend`:case`touchstart`:case`volumechange`:case`change`:case`selectionchange`:case`textInput`:case`compositionstart`:case`compositionend`:case`compositionupdate`:case`beforeblur`:case`afterblur`:case`beforeinput`:case`blur`:case`fullscreenchange`:case`fullscreenerror`:case`focus`:case`hashchange`:case`popstate`:case`select`:case`selectstart`:return 2;case`drag`:case`dragenter`:case`dragexit`:case`dragleave`:case`dragover`:case`mousemove`:case`mouseout`:case`mouseover`:case`pointermove`:case`pointerout`:case`pointerover`:case`resize`:case`scroll`:case`touchmove`:case`wheel`:case`mouseenter`:case`mouseleave`:case`pointerenter`:case`pointerleave`:return 8;case`message`:switch(gt()){case _t:return 2;case vt:return 8;case yt:case bt:return 32;case xt:return 268435456;default:return 32}default:return 32}}var d5=!1,f5=null,p5=null,m5=null,h5=new Map,g5=new Map,_5=[],v5=`mousedown mouseup touchcancel touchend touchstart auxclick dblclick pointercancel pointerdown pointerup dragend dragstart drop compositionend compositionstart keydown keypress keyup input textInput copy cut paste click change contextmenu reset`.split(` `);function y5(e,t){switch(e){case`focusin`:case`focusout`:f5=null;break;case`dragenter`:case`dragleave`:p5=null;break;case`mouseover`:case`mouseout`:m5=null;break;case`pointerover`:case`pointerout`:h5.delete(t.pointerId);break;case`gotpointercapture`:case`lostpointercapture`:g5.delete(t.pointerId)}}function b5(e,t,n,r,i,a){return e===null||e.nativeEvent!==a?(e={blockedOn:t,domEventName:n,eventSystemFlags:r,nativeEvent:a,targetContainers:[i]},t!==null&&(t=or(t))!==null&&t5(t)):(e.eventSystemFlags|=r,t=e.targetContainers,i!==null&&t.indexOf(i)===-1&&t.push(i)),e}function x5(e){var t=ar(e.target);if(t!==null){var n=a(t);if(n!==null){if((t=n.tag)===13){if((t=o(n))!==null){e.blockedOn=t,bn(e.priority,function(){n5(n)});return}}else if(t===31){if((t=s(n))!==null){e.blockedOn=t,bn(e.priority,function(){n5(n)});return}}else if(t===3&&n.stateNode.current.memoizedState.isDehydrated){e.blockedOn=n.tag===3?n.stateNode.containerInfo:null;return}}}e.blockedOn=null}function S5(e){if(e.blockedOn!==null)return!1;for(var t=e.targetContainers;0<t.length;){var n=s5(e.nativeEvent);if(n===null){n=e.nativeEvent;var r=new n.constructor(n.type,n);gi=r,n.target.dispatchEvent(r),gi=null}else return(t=or(n))!==null&&t5(t),e.blockedOn=n,!1;t.shift()}return!0}function C5(e,t,n){S5(e)&&n.delete(t)}function w5(){d5=!1,f5!==null&&S5(f5)&&(f5=null),p5!==null&&S5(p5)&&(p5=null),m5!==null&&S5(m5)&&(m5=null),h5.forEach(C5),g5.forEach(C5)}function T5(e,n){e.blockedOn===n&&(e.blockedOn=null,d5||(d5=!0,t.unstable_scheduleCallback(t.unstable_NormalPriority,w5)))}var E5=null;function e7(e){E5!==e&&(E5=e,t.unstable_scheduleCallback(t.unstable_NormalPriority,function(){E5===e&&(E5=null);for(var t=0;t<e.length;t+=3){var n=e[t],r=e[t+1],i=e[t+2];if(typeof r!=`function`){if(l5(r||n)===null)continue;break}var a=or(n);a!==null&&(e.splice(t,3),t-=3,gh(a,{pending:!0,data:i,method:n.method,action:r},r,i))}}))}function t7(e){function t(t){return T5(t,e)}f5!==null&&T5(f5,e),p5!==null&&T5(p5,e),m5!==null&&T5(m5,e),h5.forEach(t),g5.forEach(t);for(var n=0;n<_5.length;n++){var r=_5[n];r.blockedOn===e&&(r.blockedOn=null)}for(;0<_5.length&&(n=_5[0]).blockedOn===null;)x5(n),n.blockedOn===null&&_5.shift();if((n=(e.ownerDocument||e).$$reactFormReplay)!=null)for(r=0;r<n.length;r+=3){var i=n[r],a=n[r+1],o=i[Cn]||null;if(typeof a==`function`)o||e7(n);else if(o){var s=null;if(a&&a.hasAttribute(`formAction`)){if(i=a,o=a[Cn]||null)s=o.formAction;else if(l5(i)!==null)continue}else s=o.action;typeof s==`function`?n[r+1]=s:(n.splice(r,3),r-=3),e7(n)}}}function n7(){function e(e){e.canIntercept&&e.info===`react-transition`&&e.intercept({handler:function(){return new Promise(function(e){return i=e})},focusReset:`manual`,scroll:`manual`})}function t(){i!==null&&(i(),i=null),r||setTimeout(n,20)}function n(){if(!r&&!navigation.transition){var e=navigation.currentEntry;e&&e.url!=null&&navigation.navigate(e.url,{state:e.getState(),info:`react-transition`,history:`replace`})}}if(typeof navigation==`object`){var r=!1,i=null;return navigation.addEventListener(`navigate`,e),navigation.addEventListener(`navigatesuccess`,t),navigation.addEventListener(`navigateerror`,t),setTimeout(n,100),function(){r=!0,navigation.removeEventListener(`navigate`,e),navigation.removeEventListener(`navigatesuccess`,t),navigation.removeEventListener(`navigateerror`,t),i!==null&&(i(),i=null)}}}function r7(e){this._internalRoot=e}function i7(e){this._internalRoot=e}i7.prototype.render=r7.prototype.render=function(e){var t=this._internalRoot;if(t===null)throw Error(i(409));Tx(t.current,g2(),e,t,null,null)},i7.prototype.unmount=r7.prototype.unmount=function(){var e=this._internalRoot;if(e!==null){this._internalRoot=null;var t=e.containerInfo;Tx(e.current,2,null,e,null,null),w2(),t[wn]=null}},i7.prototype.unstable_scheduleHydration=function(e){if(e){var t=yn();e={blockedOn:null,target:e,priority:t};for(var n=0;n<_5.length&&t!==0&&t<_5[n].priority;n++);_5.splice(n,0,e),n===0&&x5(e)}};var a7=n.version;if(a7!==`19.3.1`)throw Error(i(527,a7,`19.3.1`));j.findDOMNode=function(e){var t=e._reactInternals;if(t===void 0)throw typeof e.render==`function`?Error(i(188)):(e=Object.keys(e).join(`,`),Error(i(268,e)));return e=function(e){var t=e.alternate;if(!t){if((t=a(e))===null)throw Error(i(188));return t===e?e:null}for(var n=e,r=t;;){var o=n.return;if(o===null)break;var s=o.alternate;if(s===null){if((r=o.return)!==null){n=r;continue}break}if(o.child===s.child){for(s=o.child;s;){if(s===n)return c(o),e;if(s===r)return c(o),t;s=s.sibling}throw Error(i(188))}if(n.return!==r.return)n=o,r=s;else{for(var l=!1,u=o.child;u;){if(u===n){l=!0,n=o,r=s;break}if(u===r){l=!0,r=o,n=s;break}u=u.sibling}if(!l){for(u=s.child;u;){if(u===n){l=!0,n=s,r=o;break}if(u===r){l=!0,r=s,n=o;break}u=u.sibling}if(!l)throw Error(i(189))}}if(n.alternate!==r)throw Error(i(190))}if(n.tag!==3)throw Error(i(188));return n.stateNode.current===n?e:t}(t),e=e===null?null:l(e),e=e===null?null:e.stateNode};var o7={bundleType:0,version:`19.3.1`,rendererPackageName:`react-dom`,currentDispatcherRef:A,reconcilerVersion:`19.3.1`};if(typeof __REACT_DEVTOOLS_GLOBAL_HOOK__<`u`){var s7=__REACT_DEVTOOLS_GLOBAL_HOOK__;if(!s7.isDisabled&&s7.supportsFiber)try{wt=s7.inject(o7),Tt=s7}catch{}}e.createRoot=function(e,t){if(!e||e.nodeType!==1&&e.nodeType!==9&&e.nodeType!==11)throw Error(i(299));var n=!1,r=``,a=fg,o=pg,s=mg;return t!=null&&(!0===t.unstable_strictMode&&(n=!0),t.identifierPrefix!==void 0&&(r=t.identifierPrefix),t.onUncaughtError!==void 0&&(a=t.onUncaughtError),t.onCaughtError!==void 0&&(o=t.onCaughtError),t.onRecoverableError!==void 0&&(s=t.onRecoverableError)),t=function(e,t,n,r,i,a,o,s,c,l,u,d){return e=new wx(e,t,n,o,c,l,u,d,s),t=1,!0===a&&(t|=24),a=el(3,null,null,t),e.current=a,a.stateNode=e,t=ed(),t.refCount++,e.pooledCache=t,t.refCount++,a.memoizedState={element:r,isDehydrated:n,cache:t},sf(a),e}(e,1,!1,null,null,n,r,null,a,o,s,n7),e[wn]=t.current,w3(e),new r7(t)}})),Ea=e(((e,t)=>{function n(){if(typeof __REACT_DEVTOOLS_GLOBAL_HOOK__<`u`&&typeof __REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE==`function`)try{__REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE(n)}catch(e){console.error(e)}}n(),t.exports=Ta()}))(),eo={search:[`Search tables, columns, pages, jobs …`,`テーブル・カラム・ページ・ジョブを検索…`,`搜索表、字段、页面、作业……`],searchHint:[`Filters: type:dashboard, owner:team, tag:pii, region:eu`,`絞り込み: type:dashboard、owner:team、tag:pii、region:eu`,`筛选：type:dashboard、owner:team、tag:pii、region:eu`],noResults:[`No results for “{0}”.`,`「{0}」は見つかりません。`,`没有名为“{0}”的内容。`],copyOf:[`Static site generated {0}`,`{0} 時点の静的コピー`,`{0} 的静态副本`],needsServer:[`Impact analysis, computation steps, runs and reports need a server: headwater scan DIRECTORY`,`影響範囲、計算の手順、実行履歴、レポートにはサーバーが必要です: headwater scan DIRECTORY`,`影响分析、计算步骤、运行记录和报告需要服务器：headwater scan DIRECTORY`],missingFile:[`The file {0} is missing. Reload the page, or copy the whole directory.`,`ファイル {0} がありません。ページを再読み込みするか、フォルダー全体をコピーしてください。`,`缺少文件 {0}。请刷新页面，或复制整个文件夹。`],timesIn:[`Times are in {0}.`,`時刻は {0} です。`,`时间均为 {0}。`],setIn:[`The deadline is set in {0}.`,`期限は {0} で設定されています。`,`截止时间按 {0} 设定。`],declaredLine:[`Dash-dotted: declared manually`,`一点鎖線: 人が宣言したフロー`,`点划线：人工声明的数据流`],keys:[`Keyboard shortcuts`,`キー操作`,`快捷键`],keySearch:[`Search`,`検索`,`搜索`],keyResults:[`Show all search results`,`すべての検索結果`,`全部搜索结果`],keyMove:[`Go to a link, a card or a column, and open it`,`リンク・カード・カラムへ移動して開く`,`移到链接、卡片或字段并打开`],keyTree:[`Move in the tree, or from card to card`,`ツリー内やカード間を移動`,`在树中或卡片之间移动`],keyClear:[`Close, or clear the selection`,`閉じる、または選択を解除`,`关闭或取消选择`],dependents:[`{0} data {store|stores} downstream:`,`下流のデータ {0} 件:`,`下游数据 {0} 项：`],manyDependents:[`At least {0} data {store|stores} downstream:`,`下流のデータ {0} 件以上:`,`下游数据至少 {0} 项：`],nearNames:[`No matches. Did you mean:`,`一致するものはありません。もしかして`,`没有匹配项。您要找的是不是`],indexing:[`The search index is still being built, so results may be incomplete.`,`単語の索引を作成中です。結果が欠けている可能性があります。`,`正在建立词语索引，结果可能不完整。`],recent:[`Recently viewed`,`最近表示した項目`,`最近查看`],moreResults:[`Show all results (Shift+Enter)`,`ほかにもあります。すべて表示（Shift+Enter）`,`还有更多。显示全部（Shift+Enter）`],platformMap:[`Platform overview`,`プラットフォーム`,`平台`],platformHint:[`Hover over a group to see its edges, or click to expand it.`,`グループを指すとフローを表示し、クリックすると開きます。`,`指向分组可查看其数据流，点击可展开。`],by:[`Group by`,`グループ`,`分组`],REGION:[`region`,`リージョン`,`区域`],PLATFORM:[`system`,`システム`,`系统`],NAMESPACE:[`server`,`サーバー`,`服务器`],DATABASE:[`database`,`データベース`,`数据库`],SCHEMA:[`schema`,`スキーマ`,`模式`],regions:[`Regions`,`リージョン`,`区域`],recentChanges:[`Recent changes`,`最近の変更`,`最近变更`],noChanges:[`Nothing has changed yet.`,`変更はまだありません。`,`尚无变更。`],meaningfulChanges:[`Cosmetic changes and repeated reports are left out.`,`表面的な変更と重複した報告は省略しています。`,`已省略格式变更和重复上报。`],unsiftedChanges:[`Some of these may be cosmetic changes or repeated reports.`,`表面的な変更や重複した報告が含まれる可能性があります。`,`其中可能有格式变更或重复上报。`],everyChange:[`The latest change of each job and table, even if cosmetic.`,`各ジョブ・テーブルの最新の変更です（表面的なものを含む）。`,`每个作业和表的最新变更（含格式变更）。`],cosmeticChange:[`cosmetic, or only reported again`,`表面的な変更、または再報告のみ`,`仅格式变更或重复上报`],showEveryChange:[`Show all`,`すべて表示`,`显示全部`],showChange:[`Show the change`,`変更内容を表示`,`查看变更`],today:[`Today`,`今日`,`今天`],ADDED:[`new`,`新規`,`新增`],MODIFIED:[`changed`,`変更`,`变更`],DELETED:[`deleted`,`削除`,`删除`],up:[`Upstream`,`上流`,`上游`],down:[`Downstream`,`下流`,`下游`],oneMore:[`Show one more hop`,`もう1ホップ`,`再展开一级`],oneLess:[`Show one less hop`,`1ホップ戻す`,`收起一级`],all:[`All`,`すべて`,`全部`],more:[`{0} more`,`あと{0}件`,`另有 {0} 个`],moreGroups:[`{0} more {group|groups}`,`ほか{0}グループ`,`另有 {0} 个分组`],columns:[`Columns`,`カラム`,`字段`],moreColumns:[`{0} more {column|columns}`,`ほか{0}カラム`,`另有 {0} 个字段`],producers:[`Written by`,`書き込むジョブ`,`写入作业`],consumers:[`Read by`,`読み取るジョブ`,`读取作业`],reads:[`Reads`,`読み取り`,`读取`],writes:[`Writes`,`書き込み`,`写入`],owner:[`Owner`,`所有者`,`负责人`],noOwner:[`No owner`,`所有者なし`,`无负责人`],ownerOfJob:[`(owns the job that writes it)`,`（書き込むジョブの所有者）`,`（写入作业的负责人）`],tags:[`Tags`,`タグ`,`标签`],changed:[`Last change seen`,`最後に確認した変更`,`最近发现变更`],lastRun:[`Last run`,`最終実行`,`最近运行`],aliases:[`Also known as`,`別名`,`别名`],partitions:[`Latest partitions`,`最新のパーティション`,`最新分区`],namespace:[`Namespace`,`ネームスペース`,`命名空间`],kind:[`Kind`,`種類`,`类型`],name:[`Name`,`名前`,`名称`],distance:[`Hops`,`ホップ数`,`级数`],sql:[`SQL`,`SQL`,`SQL`],sqlChanged:[`What changed in the SQL`,`SQLの変更点`,`SQL 的变更`],operators:[`Operators`,`演算子`,`算子`],sqlOfColumn:[`SQL for this column`,`このカラムを作るSQL`,`生成该字段的 SQL`],assumes:[`This shortened SQL assumes: {0}`,`この短縮 SQL の前提: {0}`,`此精简 SQL 的前提：{0}`],expression:[`Computed by`,`計算式`,`计算方式`],showLineage:[`Show its lineage`,`この項目のリネージ`,`查看其血缘`],close:[`Close`,`閉じる`,`关闭`],back:[`Back`,`戻る`,`返回`],showPath:[`Show only the path to {0}`,`これと{0}の間の経路だけ`,`仅显示它与 {0} 之间的路径`],wholePicture:[`Show the full graph`,`全体の図を表示`,`显示完整视图`],onlyPath:[`Only the path is shown.`,`経路のみ表示中。`,`仅显示一条路径。`],noPath:[`No known lineage connects these two nodes.`,`両者の間にデータの流れはありません。`,`两者之间没有数据流。`],savePng:[`Save as PNG`,`PNGで保存`,`保存为 PNG`],pin:[`Pin`,`ピン留め`,`固定`],unpin:[`Unpin`,`ピン留めを外す`,`取消固定`],pinned:[`Pinned`,`ピン留め中`,`已固定`],pinHint:[`Keep this node in the lineage graph as you explore`,`別の項目に移っても図に残します`,`切换到其他节点时仍保留在图中`],hide:[`Hide`,`非表示`,`隐藏`],hiddenCards:[`{0} hidden. Show`,`{0}件を非表示中。表示する`,`已隐藏 {0} 个。显示`],openGroups:[`{0} {group|groups} expanded. Collapse`,`{0}グループを展開中。閉じる`,`已展开 {0} 个分组。收起`],direct:[`Values only`,`値の流れのみ`,`仅取值依赖`],directHint:[`Follow only values, and ignore filters, joins and sorting`,`フィルター・結合・並べ替えを除き、値の流れだけを表示`,`只看取值来源，不含过滤、关联和排序`],impact:[`Impact`,`影響範囲`,`影响范围`],whatIf:[`What if`,`変更の種類`,`变更类型`],changeData:[`its data changes`,`データが変わる`,`数据变化`],changeDrop:[`it is dropped`,`削除する`,`删除`],changeRename:[`it is renamed`,`名前を変える`,`重命名`],changeRetype:[`its type changes`,`型を変える`,`修改类型`],rows:[`Only in rows with`,`対象の行`,`仅限以下行`],newType:[`New type`,`新しい型`,`新类型`],invalidScope:[`Write conditions as column=value,value or column=from..to, separated by semicolons.`,`条件は column=value,value または column=from..to の形で、; で区切って入力してください。`,`条件请写成 column=value,value 或 column=from..to，并用 ; 分隔。`],nothingAffected:[`No known table, job or test is affected.`,`既知のテーブル・ジョブ・テストへの影響はありません。`,`没有已知的表、作业或测试受到影响。`],because:[`Reason`,`理由`,`原因`],inDoubt:[`In doubt: {0}`,`不確実: {0}`,`存疑：{0}`],excluded:[`Edges that do not read these rows`,`対象の行を読まない流れ`,`不读取这些行的数据流`],backfill:[`Plan a backfill`,`再実行が必要なジョブ`,`需要重跑的作业`],firstDay:[`First changed day`,`変更の開始日`,`变更起始日`],lastDay:[`Last changed day`,`変更の終了日`,`变更结束日`],nothingToRun:[`No jobs need to be rerun.`,`再実行が必要なジョブはありません。`,`没有需要重跑的作业。`],wave:[`Wave`,`順序`,`批次`],runDates:[`Dates`,`実行日`,`运行日期`],once:[`once`,`1 回`,`一次`],allDays:[`all days`,`すべての日`,`所有日期`],dayByDay:[`{0}, day by day`,`{0}（1 日ずつ順に）`,`{0}（逐日）`],unknownWindow:[`Unknown window: {0}`,`参照期間が不明: {0}`,`时间窗口未知：{0}`],sources:[`Where it comes from`,`由来`,`数据来源`],picture:[`Lineage`,`リネージ`,`血缘`],download:[`Download CSV`,`CSVをダウンロード`,`下载 CSV`],copied:[`Copied`,`コピーしました`,`已复制`],copyByHand:[`Copy this text:`,`このテキストをコピーしてください:`,`请复制以下文本：`],copyLink:[`Copy link`,`リンクをコピー`,`复制链接`],copyCommand:[`Copy as command`,`コマンドとしてコピー`,`复制为命令`],copyQuery:[`Copy as GraphQL`,`GraphQLとしてコピー`,`复制为 GraphQL`],saveImage:[`Save as SVG`,`SVGで保存`,`保存为 SVG`],share:[`Share`,`共有`,`分享`],now:[`Now`,`現在`,`现在`],asOf:[`As of`,`時点`,`时间点`],compare:[`Compare with now`,`現在と比較`,`与现在比较`],added:[`New since then`,`その後に追加`,`此后新增`],gone:[`Removed since then`,`その後に削除`,`此后消失`],differs:[`Changed since then`,`その後に変更`,`此后变更`],uncertainDifference:[`Lineage that is missing from either answer may wrongly appear as new or removed.`,`一方の時点で欠けている項目は、追加または削除として表示されます。`,`任一时间点缺失的内容会显示为新增或消失。`],failed:[`Some data could not be loaded: {0} — Try again`,`一部を読み込めませんでした: {0} — 再試行`,`部分内容加载失败：{0} — 重试`],stale:[`This may be out of date: {0} — Try again`,`最新ではない可能性があります: {0} — 再試行`,`内容可能已过期：{0} — 重试`],outage:[`Region {0} is not responding.`,`リージョン {0} が応答していません。`,`区域 {0} 无响应。`],outageEffect:[`Lists, counts and alarms may lack its tables and jobs.`,`一覧・件数・警告に、そのテーブルやジョブが含まれていない可能性があります。`,`列表、计数和告警中可能缺少它的表和作业。`],partial:[`Partial: region {0} is missing`,`一部のみ: リージョン {0} が欠けています`,`不完整：缺少区域 {0}`],unknownInOutage:[`Unknown while region {0} is not responding. The other regions have none.`,`リージョン {0} が応答しないため不明です。他のリージョンにはありません。`,`区域 {0} 无响应，暂时未知。其他区域中没有。`],silentLane:[`{0} (down)`,`{0}（停止）`,`{0}（中断）`],atLeast:[`At least: {0}`,`少なくとも: {0}`,`至少：{0}`],deadlinesUnchecked:[`Not every deadline could be checked.`,`確認できなかった期限があります。`,`未能检查全部截止时间。`],otherAlarms:[`{0} other {deadline needs|deadlines need} attention.`,`ほかに注意が必要な期限が {0} 件あります。`,`另有 {0} 个截止时间需要关注。`],truncated:[`The result was truncated ({0}).`,`表示しきれない項目があります（{0}）。`,`内容过多，未能全部显示（{0}）。`],summedUp:[`There are too many nodes to draw, so the rest are grouped. Use search to find them.`,`多すぎるため、残りはまとめて表示しています。検索ではすべて見つかります。`,`数量过多，其余已合并显示。可通过搜索找到全部。`],pathGoesOn:[`The lineage continues. Show all`,`経路には続きがあります。すべて表示`,`路径尚未显示完。显示全部`],hopsOf:[`{0} of {1}`,`{0} / {1}`,`{0} / {1}`],copies:[`{0} {copy|copies} collapsed`,`コピー{0}件を省略`,`已折叠 {0} 个副本`],unfold:[`Show these unchanged copies:`,`これらの単純コピーを表示:`,`显示这些原样副本：`],foldedCopies:[`Double lines skip {0} unchanged {copy|copies}. Show`,`二重線は単純コピー{0}件を経由します。表示する`,`双线经过 {0} 个原样副本。显示`],omittedLines:[`{0} {edge|edges} between neighbors hidden. Show`,`隣接する項目どうしの流れ{0}件を省略。表示する`,`已省略相邻节点之间的 {0} 条数据流。显示`],foldAgain:[`Collapse the copies`,`コピーを再び省略する`,`重新折叠副本`],outside:[`Scroll to the cards outside the window`,`画面外のカードへスクロール`,`滚动到窗口外的卡片`],web:[`Web`,`ウェブ`,`Web`],services:[`Services`,`サービス`,`服务`],files:[`Files`,`ファイル`,`文件`],paneWidth:[`Details panel width`,`詳細の幅`,`详情栏宽度`],treeWidth:[`Tree width`,`ツリーの幅`,`目录树宽度`],howComputed:[`How is it computed?`,`どう計算されている？`,`它是如何计算的？`],stepsHint:[`{0} {step|steps}, from this column back to its origins.`,`カラムからソースまでさかのぼる{0}ステップです。`,`从该字段追溯到源头，共 {0} 步。`],stepNumber:[`step {0}`,`ステップ{0}`,`第 {0} 步`],isSource:[`has no known upstream lineage.`,`ソースです。ここへの流れは確認されていません。`,`源头：没有已知的数据流入。`],noInputShown:[`No input was found, but the answer is incomplete.`,`入力は見つかりませんが、結果は不完全です。`,`未找到输入，但结果不完整。`],copiedFrom:[`is copied from`,`のコピー元:`,`复制自`],madeFrom:[`from`,`入力:`,`来自`],coarseFrom:[`Only table-level lineage is known, from`,`テーブル単位でのみ判明。入力:`,`仅知表级依赖，来自`],noExpression:[`is computed by an unknown expression ({0}) from`,`は式が不明です（{0}）。入力:`,`的计算式未知（{0}），来自`],noColumnInput:[`is written by a job, but has no known upstream columns. It may hold a row count, a constant or external data, or the job could not be analyzed.`,`のテーブルはジョブが書き込みますが、他のカラムの値の流入は確認されていません。行数・定数・外部からのデータであるか、ジョブを解析できなかった可能性があります。`,`所在的表由作业写入，但没有已知的其他字段的值流入。它可能是行数、常量或外部数据，也可能是作业未能解析。`],readsNoColumn:[`is computed without the values of any known column.`,`は既知のカラムの値を使わずに計算されます。`,`的计算不使用任何已知字段的值。`],inSubquery:[`is computed in a subquery or UNION branch (see the SQL) from`,`はサブクエリまたはUNIONの一部で計算されます（SQLを参照）。入力:`,`在子查询或 UNION 的分支中计算（见 SQL），来自`],partlyInSubquery:[`Some of its values are computed in a subquery or UNION branch (see the SQL).`,`一部の値はサブクエリまたはUNIONの一部で計算されます（SQLを参照）。`,`另有部分值在子查询或 UNION 的分支中计算（见 SQL）。`],partlyNoExpression:[`Some of its values are computed by an unknown expression.`,`一部の値は式が不明です。`,`另有部分值的计算式未知。`],innerFormulas:[`Within the SQL:`,`SQL内の式:`,`SQL 中的表达式：`],keepsRows:[`The table keeps its existing rows.`,`テーブルの既存の行は引き継がれます。`,`表中已有的行会被保留。`],severalQueries:[`The SQL has several queries. Each block below is from one of them:`,`SQLには複数のクエリがあります。以下の各ブロックはそのうちの1つのものです:`,`SQL 包含多个查询，以下每一组来自其中一个查询：`],allInputs:[`All inputs, including join keys and filter columns`,`すべての入力（結合キーとフィルターを含む）`,`全部输入（含关联键和过滤字段）`],chooseColumn:[`How is a column computed?`,`カラムの計算方法を見る:`,`查看字段的计算方式：`],wayOf:[`Path of {0}`,`{0} の通り道`,`{0} 经过的算子`],wayOfTables:[`Path of the tables that {0} comes from`,`{0} の元になるテーブルの通り道`,`{0} 的来源表经过的算子`],drawnAbove:[`(its inputs are drawn above)`,`（入力は上に表示）`,`（其输入见上方）`],unimportant:[`{0} hidden by Headwater catalog filters`,`カタログのフィルターで{0}件を非表示`,`目录的过滤规则隐藏了 {0} 个`],unimportantShown:[`Apply Headwater catalog filters`,`カタログのフィルターを適用する`,`应用目录的过滤规则`],hiddenBy:[`Hidden in the lineage of other nodes: {0} ({1})`,`ほかのリネージでは非表示: {0}（{1}）`,`在其他血缘中隐藏：{0}（{1}）`],sourceList:[`Sources`,`ソース`,`数据源`],sourcesFailing:[`{0} {source is|sources are} failing`,`{0} 件のソースでエラー`,`{0} 个数据源出错`],sourceItems:[`{0} {job or table|jobs and tables}`,`ジョブとテーブル {0} 件`,`{0} 个作业和表`],sourceSent:[`sent by a client`,`クライアントから送信`,`由客户端发送`],lastSuccess:[`Last success: {0}`,`最終成功: {0}`,`上次成功：{0}`],neverRead:[`Not fully read yet.`,`まだ完全には読み込まれていません。`,`尚未完整读取。`],sourceFailed:[`Failed on {0}: {1}`,`{0} に失敗: {1}`,`{0} 失败：{1}`],problems:[`{0} {problem|problems}`,`問題 {0} 件`,`{0} 个问题`],moreProblems:[`and {0} more`,`ほか {0} 件`,`另有 {0} 个`],task:[`Job`,`ジョブ`,`作业`],file:[`File`,`ファイル`,`文件`],schedule:[`Schedule`,`スケジュール`,`调度`],deadline:[`Deadline`,`期限`,`截止时间`],priority:[`Priority`,`優先度`,`优先级`],version:[`Version`,`バージョン`,`版本`],doubt:[`Not certain: {0}`,`不確実: {0}`,`不确定：{0}`],doubtCauses:[`Not certain: {0} causes`,`不確実です（原因は {0} 件）`,`不确定，共 {0} 个原因`],causeCount:[`{1} ({0} {doubt|doubts})`,`{1}（疑義 {0} 件）`,`{1}（{0} 个疑点）`],acceptedDoubts:[`{0} accepted {doubt|doubts}`,`承認済みの疑義 {0} 件`,`{0} 个已接受的疑点`],allDoubts:[`Review all doubts`,`すべての疑義を確認`,`查看全部疑点`],doubts:[`Doubts`,`疑義`,`疑点`],incomplete:[`Its lineage may be incomplete`,`リネージが不完全な可能性があります`,`血缘可能不完整`],addedWith:[`with at least {0} more`,`ほか {0} 件以上`,`另有至少 {0} 个`],reportedBy:[`Reported by`,`報告元`,`上报来源`],"authority STATE":[`Catalog`,`カタログ`,`元数据目录`],"authority DEFINITION":[`Definition`,`定義`,`定义`],"authority RUN":[`Runs`,`実行`,`运行`],"authority OBSERVATION":[`Log`,`ログ`,`日志`],"authority DECLARATION":[`Declaration`,`宣言`,`声明`],"fact KIND":[`kind`,`種類`,`类型`],"fact COLUMNS":[`columns`,`カラム`,`字段`],"fact DESCRIPTION":[`description`,`説明`,`描述`],"fact OWNERS":[`owners`,`オーナー`,`负责人`],"fact TAGS":[`tags`,`タグ`,`标签`],"fact SQL":[`SQL`,`SQL`,`SQL`],"fact LINEAGE":[`lineage`,`リネージ`,`血缘`],"fact RUNS":[`runs`,`実行`,`运行`],reportedSince:[`since {0}`,`{0} から`,`自 {0}`],reportedUntil:[`no longer current since {0}`,`{0} 以降は履歴`,`自 {0} 起为历史`],splitOff:[`Split off`,`分離する`,`拆分`],otherWriters:[`Other jobs that write its tables`,`同じテーブルへの書き込み`,`也写入这些表`],sameJob:[`Same job`,`同じジョブ`,`同一作业`],anotherJob:[`Different job`,`別のジョブ`,`不同作业`],sameJobAs:[`{0} is {1}`,`{0} は {1} と同じ`,`{0} 即 {1}`],notSameJob:[`{0} is not {1}`,`{0} は {1} と別`,`{0} 不是 {1}`],ownJob:[`{0} is a separate job`,`{0} は独立したジョブ`,`{0} 是独立作业`],declarations:[`Manual declarations`,`手動の宣言`,`人工声明`],correct:[`Correct an edge, owner, description or tag`,`フロー・オーナー・説明・タグを修正`,`修正数据流、负责人、描述或标签`],correctProcess:[`Correct an owner, description or tag`,`オーナー・説明・タグを修正`,`修正负责人、描述或标签`],correctColumn:[`Correct an edge, description or tag`,`フロー・説明・タグを修正`,`修正数据流、描述或标签`],correction:[`Change`,`変更内容`,`更改`],"DECLARE FLOW":[`Add an incoming edge`,`ここへのフローを追加`,`添加流入的数据流`],"REMOVE FLOW":[`Remove an incoming edge`,`ここへのフローを削除`,`移除流入的数据流`],"DECLARE OWNER":[`Declare an owner`,`オーナーを宣言`,`声明负责人`],"REMOVE OWNER":[`Remove an owner`,`オーナーを削除`,`移除负责人`],"DECLARE DESCRIPTION":[`Set the description`,`説明を書く`,`编写描述`],"REMOVE DESCRIPTION":[`Remove the description`,`説明を削除`,`移除描述`],ownerHint:[`Declared owners replace the reported ones.`,`宣言したオーナーは、報告されたオーナーを置き換えます。`,`声明的负责人将取代上报的负责人。`],description:[`Description`,`説明`,`描述`],findSource:[`Find the upstream table`,`元のテーブルを検索`,`搜索来源表`],flowSource:[`From`,`フロー元`,`来源`],column:[`Column`,`カラム`,`字段`],choose:[`Choose …`,`選択…`,`请选择……`],why:[`Reason (optional)`,`理由（任意）`,`原因（可选）`],save:[`Save`,`保存`,`保存`],cancel:[`Cancel`,`キャンセル`,`取消`],withdraw:[`Withdraw`,`取り消す`,`撤回`],declaredFlow:[`Edge from {0}`,`{0} からのフロー`,`来自 {0} 的数据流`],declaredOwner:[`Owner {0}`,`オーナー {0}`,`负责人 {0}`],removedFact:[`Removed: {0}`,`削除済み: {0}`,`已移除：{0}`],noticeUntil:[`until {0}`,`{0}まで`,`截至 {0}`],temporary:[`{0} temporary {table is|tables are} hidden`,`一時テーブル{0}件を省略`,`已折叠 {0} 个临时表`],coarse:[`Dashed: a table-level edge, or possible lineage beyond one`,`破線: テーブル単位でのみ判明、またはその先の候補`,`虚线：仅知表级依赖，或其后可能的血缘`],provisional:[`Dotted: from a run in progress`,`点線: 実行中のジョブによる`,`点线：来自尚未结束的运行`],unresolved:[`Unknown tables in the SQL`,`SQL内の未報告テーブル`,`SQL 中尚未上报的表`],loading:[`Loading …`,`読み込み中…`,`加载中……`],slow:[`Headwater is taking longer than usual.`,`headwaterの応答に時間がかかっています。`,`headwater 响应比平时慢。`],notFound:[`This node was not found, or did not exist at the selected time.`,`この項目は存在しないか、その時点では存在しませんでした。`,`该项不存在，或在该时间点尚不存在。`],noNode:[`Set the attribute “node” to a name or an ID.`,`属性「node」に名前または ID を指定してください。`,`请将属性“node”设为名称或 ID。`],badAttribute:[`The attribute “{0}” cannot be “{1}”. Valid values: {2}.`,`属性「{0}」に「{1}」は指定できません。有効な値: {2}。`,`属性“{0}”不能为“{1}”。有效值：{2}。`],unreachable:[`{0} is not responding, or does not allow requests from {1}.`,`{0} が応答しないか、{1} からのリクエストを許可していません。`,`{0} 无响应，或不允许来自 {1} 的请求。`],retry:[`Try again`,`再試行`,`重试`],offline:[`Headwater is not responding. Is it running?`,`headwaterが応答しません。起動していますか？`,`headwater 无响应，请确认其正在运行。`],needsToken:[`This server requires a token.`,`このサーバーにはトークンが必要です。`,`此服务器需要令牌。`],token:[`Token`,`トークン`,`令牌`],signIn:[`Continue`,`続ける`,`继续`],nothing:[`No lineage yet`,`まだデータの流れがありません`,`尚无数据流`],stepScan:[`Scan a directory of SQL files, a dbt project or job definitions`,`SQL・dbtプロジェクト・ジョブ定義のフォルダーをスキャンする`,`扫描 SQL、dbt 项目或作业定义所在的文件夹`],stepOpenLineage:[`Send OpenLineage events from your jobs`,`ジョブの実行をOpenLineageで報告させる`,`让作业通过 OpenLineage 上报运行情况`],stepLoad:[`Load events from a file`,`イベントのファイルを読み込む`,`加载事件文件`],stepToken:[`If the server needs a token, set HEADWATER_TOKEN, or OPENLINEAGE_API_KEY for jobs.`,`トークンが必要なサーバーでは HEADWATER_TOKEN（ジョブでは OPENLINEAGE_API_KEY）を設定してください。`,`如果服务器需要令牌，请设置 HEADWATER_TOKEN（作业请设置 OPENLINEAGE_API_KEY）。`],copy:[`Copy`,`コピー`,`复制`],noFlows:[`This node has no known lineage.`,`リネージは不明です。`,`暂无已知血缘。`],theme:[`Switch theme`,`表示テーマ`,`明暗主题`],language:[`Language`,`言語`,`语言`],editor:[`GraphQL editor`,`GraphQLエディター`,`GraphQL 编辑器`],zoomIn:[`Zoom in`,`拡大`,`放大`],zoomOut:[`Zoom out`,`縮小`,`缩小`],fit:[`Show all`,`全体を表示`,`显示全部`],details:[`Details`,`詳細`,`详情`],sensitive:[`Sensitive`,`機密`,`敏感`],global:[`Part of a global table`,`グローバルテーブルの一部`,`全局表的一部分`],deleted:[`Deleted`,`削除済み`,`已删除`],dataStores:[`{0} {table or topic|tables and topics}`,`テーブル・トピック{0}件`,`{0} 个表和主题`],dashboards:[`Dashboards`,`ダッシュボード`,`仪表板`],pages:[`Pages`,`ページ`,`页面`],endpoints:[`Endpoints`,`エンドポイント`,`接口`],tracedCount:[`{0} traced`,`追跡済み {0} 件`,`已追踪 {0} 个`],possibleCount:[`{0} possible, beyond table-level edges`,`テーブル単位のフローの先に候補 {0} 件`,`表级依赖之后可能有 {0} 个`],unseenCount:[`{0} where a probe has not seen the values`,`プローブで値が確認されていないもの {0} 件`,`探测未发现这些值的有 {0} 个`],possibleFolded:[`Possible lineage in {0} data {store|stores}, beyond table-level edges. Show`,`テーブル単位のフローの先に候補 {0} 件。表示する`,`表级依赖之后可能还涉及 {0} 项数据。显示`],possibleShown:[`Dashed: possible lineage in {0} data {store|stores}. Hide`,`破線: 候補 {0} 件。非表示にする`,`虚线：可能涉及的 {0} 项数据。隐藏`],openDashboard:[`Open {0}`,`{0}を開く`,`打开{0}`],usage:[`Usage`,`利用状況`,`使用情况`],whoRead:[`Who read it?`,`誰が読んだ？`,`谁读取过？`],notLogged:[`Unknown: no query log covers this table.`,`不明です。対象のクエリログがありません。`,`未知：没有覆盖此表的查询日志。`],noLog:[`no log`,`ログなし`,`无日志`],loggedDays:[`A query log covers {0} of the last {1} days.`,`直近{1}日のうち{0}日分のクエリログがあります。`,`最近 {1} 天中有 {0} 天有查询日志。`],queries:[`Queries`,`クエリ数`,`查询次数`],users:[`Users`,`ユーザー数`,`用户数`],lastRead:[`Last read`,`最終参照`,`最近读取`],mostRead:[`Most read`,`よく参照されるカラム`,`最常读取`],unknownColumns:[`For {0} {query|queries}, some of the columns read are unknown.`,`{0}件のクエリは参照カラムの一部が不明です。`,`有 {0} 次查询读取的字段不完全已知。`],causes:[`Problems and their causes`,`問題とその原因`,`问题及原因`],whyLate:[`Why is it late?`,`なぜ遅れている？`,`为什么延迟？`],whatDelays:[`What could delay it?`,`遅延の要因は？`,`什么可能导致延迟？`],whyWrong:[`Check upstream for problems`,`上流の問題を調べる`,`检查上游问题`],suspects:[`Possible causes`,`考えられる原因`,`可能的原因`],examined:[`among {0} {node|nodes} upstream`,`上流の{0}件から`,`共检查上游 {0} 个节点`],noSuspect:[`No failure, delay or change was found in {0} {node|nodes} upstream.`,`上流の{0}件に失敗・遅延・変更はありません。`,`上游 {0} 个节点中未发现失败、延迟或变更。`],hopsUp:[`{0} {hop|hops} upstream`,`{0}ホップ上流`,`上游 {0} 级`],consequences:[`{0} {consequence|consequences}`,`影響 {0} 件`,`{0} 个后果`],runs:[`Recent runs`,`最近の実行`,`最近运行`],dueAt:[`Due {0}:`,`期限 {0}:`,`应于 {0} 完成：`],rowCount:[`{0} {row|rows}`,`{0} 行`,`{0} 行`],runLineage:[`Lineage of this run`,`この実行のリネージ`,`此次运行的血缘`],runInputs:[`Inputs`,`入力`,`输入`],runOutputs:[`Outputs`,`出力`,`输出`],runProducers:[`Runs that wrote its inputs`,`入力を書き込んだ実行`,`写入其输入的运行`],runConsumers:[`Runs that read its outputs`,`出力を使用した実行`,`使用其输出的运行`],ACTIVE:[`active`,`稼働中`,`活跃`],DORMANT:[`dormant`,`休止中`,`休眠`],ONE_OFF:[`one-off`,`単発`,`一次性`],ENDED:[`ended`,`終了`,`已结束`],dormantHint:[`This job is dormant: it has missed several of its usual runs.`,`このジョブは休止中です。通常の実行が数回行われていません。`,`此作业已休眠：它已错过多次例行运行。`],oneOffHint:[`This job is a one-off: it has run on only one occasion.`,`このジョブは単発で、一度しか実行されていません。`,`此作业是一次性的：它只运行过一次。`],endedHint:[`This job has ended.`,`このジョブは終了しました。`,`此作业已结束。`],successor:[`Replaced by:`,`後継ジョブ:`,`后继作业：`],variants:[`Variants`,`バリアント`,`变体`],every:[`every {0}`,`{0} ごと`,`每 {0}`],everyDays:[`every {0} days`,`{0} 日ごと`,`每 {0} 天`],firstRunAt:[`first run {0}`,`初回実行 {0}`,`首次运行 {0}`],lastRunAt:[`last run {0}`,`最終実行 {0}`,`最近运行 {0}`],environment:[`Environment`,`環境`,`环境`],fadedLine:[`Faded: dormant or one-off`,`薄い表示: 休止中または単発`,`淡色：休眠或一次性`],fadedCard:[`In this lineage graph, only inactive edges lead to this node ({0}).`,`この図では、実行されなくなったフローだけがここにつながります（{0}）。`,`在此图中，只有不再运行的数据流通向这里（{0}）。`],inactiveFolded:[`{0} data {store|stores} behind dormant or one-off edges. Show`,`休止中・単発のフローの先にデータ {0} 件。表示する`,`休眠或一次性数据流之后有 {0} 项数据。显示`],inactiveShown:[`{0} data {store|stores} behind dormant or one-off edges. Hide`,`休止中・単発のフローの先にデータ {0} 件。折りたたむ`,`休眠或一次性数据流之后有 {0} 项数据。折叠`],foreignShown:[`{0} data {store|stores} in other environments. Hide`,`他の環境のデータ {0} 件。除外する`,`其他环境的数据 {0} 项。排除`],foreignHidden:[`{0} data {store|stores} in other environments hidden. Show`,`他の環境のデータ {0} 件を除外中。表示する`,`已排除其他环境的数据 {0} 项。显示`],skippedTask:[`Skipped: {0} {1}`,`スキップ: {0} {1}`,`已跳过：{0} {1}`],runNone:[`None known`,`確認できません`,`未发现`],runReplaced:[`overwritten {0}`,`{0} に再書き込み`,`已于 {0} 重写`],runByPartition:[`same partition`,`同じパーティション`,`同一分区`],runByTime:[`inferred from timestamps`,`時刻から推定`,`根据时间推断`],runByOverlap:[`the writing run had not finished`,`書き込み側は未完了`,`写入方当时尚未完成`],runByJob:[`from the job’s lineage`,`ジョブのリネージから推定`,`根据作业血缘推断`],testsPassed:[`{1} of {0} {test|tests} passed when they last ran.`,`前回はテスト{0}件中{1}件が成功しました。`,`最近一次 {0} 个测试中 {1} 个通过。`],deadlines:[`Deadlines`,`期限`,`截止时间`],noDeadlines:[`No deadlines are set.`,`期限はまだありません。`,`尚无截止时间。`],notNeeded:[`No deadline depends on this node.`,`これを必要とする期限はありません。`,`没有依赖它的截止时间。`],markCore:[`Set deadline`,`期限を設定`,`设置截止时间`],timeZone:[`Time zone`,`タイムゾーン`,`时区`],criticalPath:[`Critical path`,`クリティカルパス`,`关键路径`],timeSpan:[`{0}–{1}`,`{0}〜{1}`,`{0}–{1}`],runAgain:[`if rerun: about {0}–{1}`,`再実行した場合: {0}〜{1} 頃`,`如果重跑：约 {0}–{1}`],expectedSpan:[`at best {0}–{1}`,`最短で {0}〜{1}`,`最早 {0}–{1}`],runningSpan:[`since {0}, expected to end {1}`,`{0} から、{1} 終了見込み`,`自 {0}，预计 {1} 结束`],latestBy:[`needed by {0}`,`{0} までに必要`,`最晚 {0}`],timelineHint:[`The timeline shows the critical path. Dashed bars are predictions, and diamonds mark when each job must finish. The red line is the deadline, and the dotted line is the current time.`,`クリティカルパス。破線のバーは予測、ひし形は最遅完了時刻、赤線は期限、点線は現在です。`,`关键路径。虚线条为预测，菱形为最晚完成时间，红线为截止时间，点线为当前时间。`],silentTasks:[`{0} {job reports|jobs report} no runs, such as {1}. The prediction assumes that such jobs take no time.`,`{1} など{0}件のジョブは実行を報告しないため、所要時間は0とみなします。`,`{1} 等 {0} 个作业未上报运行，按不耗时计算。`],asked:[`Must finish by`,`求められる完了時刻`,`要求完成时间`],signature:[`Signature`,`承諾`,`签署`],signFor:[`Sign for {0}`,`{0} として承諾`,`代表 {0} 签署`],signedBy:[`Signed by {0}`,`{0} が承諾`,`{0} 已签署`],signedLess:[`The requirement is now stricter than what {0} signed.`,`{0} が承諾した内容より厳しくなっています。`,`当前要求超出了 {0} 签署的内容。`],watch:[`Watch`,`ウォッチ`,`关注`],unwatch:[`Stop`,`解除`,`取消`],watched:[`{0} is notified about this node.`,`{0} に通知します。`,`通知 {0}。`],watchedUpstream:[`{0} is notified about this node and everything upstream.`,`上流も含めて {0} に通知します。`,`连同上游一起通知 {0}。`],alsoUpstream:[`and everything upstream`,`上流も含む`,`包括所有上游`],receiver:[`Receiver`,`通知先`,`接收方`],noReceivers:[`No notification receivers are configured. Add one to the server settings, and restart the server:`,`メッセージの宛先が設定されていません。サーバーの設定に追加して再起動してください：`,`尚未配置消息接收方。请在服务器设置中添加并重启：`],tryWatching:[`See what would have been sent in the last week:`,`過去 1 週間に送られたはずの内容を確認：`,`查看过去一周本会发送的消息：`],starterHint:[`Rules can add the tag {0} to columns whose names suggest personal data. The tag then propagates downstream.`,`個人データらしい名前のカラムに、ルールでタグ {0} を付けられます。タグは値の流れをたどります。`,`规则可为名称像个人数据的字段加上标签 {0}，标签随后会跟随数据流动。`],starterPreview:[`Preview the rules`,`対象を確認する`,`预览将被标记的字段`],starterMatches:[`The rules would tag {0} {column|columns}.`,`{0} 件のカラムが対象です。`,`将标记 {0} 个字段。`],starterApply:[`Apply these rules`,`このルールを設定`,`启用这些规则`],tag:[`Tag`,`タグ`,`标签`],"DECLARE TAG":[`Add a tag`,`タグを追加`,`添加标签`],"REMOVE TAG":[`Add a tag exception`,`タグの例外にする`,`设为标签的例外`],tagHint:[`Enter name or name=value. The tag propagates downstream.`,`name または name=value の形で入力します。タグはデータとともに下流へ伝わります。`,`格式为 name 或 name=value。标签会随数据传播到下游。`],exceptionHint:[`The tag will no longer apply to this node or propagate from it.`,`タグはここでは適用されなくなり、下流にも伝わりません。`,`该标签在此不再适用，也不再向下游传播。`],declaredTag:[`Tag {0}`,`タグ {0}`,`标签 {0}`],tagException:[`Exception for tag {0}`,`タグ {0} の例外`,`标签 {0} 的例外`],tagPath:[`The path of {0}`,`{0} の経路`,`{0} 的路径`],possible:[`possible`,`可能性あり`,`可能`],onlyLoads:[`only loads`,`読み込みのみ`,`仅加载`],alsoLoads:[`in some of its columns, and it loads more`,`一部のカラムに含まれ、ほかの値も読み込みます`,`部分字段含有此类数据，另有一些被加载`],loadsSensitive:[`Only loads sensitive data`,`機密データの読み込みのみ`,`仅加载敏感数据`],unseenFolded:[`{0} hidden where a probe has not seen the values. Show`,`プローブで値が確認されていない {0} 件を非表示中。表示する`,`已隐藏 {0} 处探测未见到值的位置。显示`],unseenShown:[`Hide where a probe has not seen the values`,`プローブで値が確認されていない箇所を非表示にする`,`隐藏探测未见到值的位置`],unseenLine:[`Faint dashes: only loaded, as far as a probe could see`,`薄い破線: プローブで確認できた範囲では読み込みのみ`,`淡色虚线：就探测所见，仅被加载`],unseenHint:[`“Not seen” proves nothing: requests that the tests do not make may pass the values on.`,`「未検出」は証明ではありません。テストにないリクエストでは値が渡される可能性があります。`,`“未见到”并不能证明什么：测试未发出的请求仍可能传递这些值。`],probeResults:[`Probe results`,`プローブの結果`,`探测结果`],"probe SEEN":[`seen by a probe`,`プローブで検出`,`探测已见到`],"probe NOT_SEEN":[`only loaded: not seen by a probe`,`読み込みのみ: プローブで未検出`,`仅加载：探测未见到`],"probe UNDECIDED":[`only loaded: undecided`,`読み込みのみ: 判定不能`,`仅加载：无法判定`],possiblySensitive:[`Possibly sensitive`,`機密の可能性あり`,`可能敏感`],flagFlow:[`Flag wrong or missing lineage`,`フローの誤り・欠落を報告`,`反馈错误或缺失的数据流`],flagKind:[`Problem`,`問題`,`问题`],"flag WRONG":[`An incoming edge is wrong`,`ここへのフローが誤っている`,`流入的数据流有误`],"flag MISSING":[`An incoming edge is missing`,`ここへのフローが欠けている`,`缺少流入的数据流`],"flagged WRONG":[`The edge from {0} is wrong`,`{0} からのフローが誤っている`,`来自 {0} 的数据流有误`],"flagged MISSING":[`An edge from {0} is missing`,`{0} からのフローが欠けている`,`缺少来自 {0} 的数据流`],flowSourceIfKnown:[`From (if known)`,`フロー元（わかる場合）`,`来源（如已知）`],sendFlag:[`Send`,`送信`,`提交`],flagSent:[`Flagged. The lineage will change if an editor accepts your flag.`,`報告しました。編集者が承認するとリネージに反映されます。`,`已提交。编辑者接受后血缘才会改变。`],openFlags:[`Flagged by readers`,`閲覧者からの報告`,`读者的反馈`],accept:[`Accept`,`承認`,`接受`],reject:[`Reject`,`却下`,`驳回`],"accept WRONG":[`Removes the edge`,`フローを削除します`,`将移除该数据流`],"accept MISSING":[`Adds the edge`,`フローを追加します`,`将添加该数据流`],acceptOnly:[`Closes the flag. The flag names no upstream node, so you need to add the edge yourself.`,`報告を閉じます。フロー元の指定がないため、フローは手動で追加してください。`,`将关闭该反馈。其中未指明来源，请自行添加数据流。`],restricted:[`Restricted`,`閲覧制限`,`受限`],restrictedHint:[`Access to this node is restricted by a tag. You can see only its position in the lineage graph.`,`閲覧権限のないタグが付いているため、リネージ上の位置だけを表示しています。`,`它带有您无权查看的标签，因此仅显示其在血缘中的位置。`],withheld:[`Hidden because it may reveal restricted data`,`閲覧制限のあるデータに関わるため非表示`,`可能涉及受限数据，不予显示`],forbidden:[`You do not have permission to do this.`,`この操作の権限がありません。`,`您没有执行此操作的权限。`],otherToken:[`Use another token`,`別のトークンを使う`,`使用其他令牌`],operations:[`Operations`,`運用`,`运维`],readsTab:[`Reads`,`読み取り`,`读取记录`],"report owners":[`Owners`,`所有者`,`负责人`],"question owners":[`Which tables have no owner?`,`所有者のいないテーブルは？`,`哪些表没有负责人？`],reports:[`Reports`,`レポート`,`报告`],"report security":[`Security`,`セキュリティ`,`安全`],"report drift":[`Drift`,`ドリフト`,`漂移`],"report connections":[`Connections`,`接続`,`连接`],"report quality":[`Quality`,`品質`,`质量`],"report heat":[`Heat`,`重要度`,`热度`],"report cost":[`Cost`,`コスト`,`成本`],"report unused":[`Unused`,`未使用`,`未使用`],"report layers":[`Layers`,`レイヤー`,`分层`],"question security":[`Where does sensitive data end up?`,`機密データはどこへ流れる？`,`敏感数据流向了哪里？`],"question drift":[`Do the repository, the database and the runs agree?`,`リポジトリ・データベース・実行は一致している？`,`代码库、数据库与运行是否一致？`],"question connections":[`Where does lineage break between sources?`,`つながっていないソースは？`,`哪些来源没有对上？`],"question quality":[`Can I trust this lineage?`,`このリネージは信頼できる？`,`血缘可信吗？`],"question heat":[`Which tables and jobs matter most?`,`最も依存されているのは？`,`什么被依赖得最多？`],"question cost":[`What does each table and job cost?`,`テーブルやジョブのコストは？`,`各表和作业的成本是多少？`],"question unused":[`What is no longer used?`,`止められるものは？`,`哪些可以下线？`],"question layers":[`Which edges break the warehouse’s layer rules?`,`レイヤー構成に反する箇所は？`,`哪里违反了数仓分层？`],noReport:[`This server has no such report.`,`このサーバーにそのレポートはありません。`,`此服务器没有该报告。`],computing:[`Still computing. The report appears here when it is ready.`,`計算中です。完了するとここに表示されます。`,`仍在计算，完成后将显示在此处。`],computingNewer:[`a newer result is being computed`,`新しい結果を計算中`,`正在计算新结果`],reportAge:[`as of {0} ({1} old)`,`{0} 時点（{1} 前）`,`截至 {0}（{1} 前）`],findings:[`{0} {finding|findings}`,`指摘 {0} 件`,`{0} 个问题`],omittedRows:[`{0} more {row is|rows are} not listed.`,`ほか {0} 行は表示されていません。`,`另有 {0} 行未列出。`],incompleteReport:[`This report is incomplete, so rows may be missing.`,`このレポートは不完全です。行がなくても問題がないとは限りません。`,`此报告不完整：未列出不代表没有问题。`],onlyOwner:[`Show only this owner’s rows`,`この所有者の行だけを表示`,`仅显示该负责人的行`],allResults:[`Show as a list (Shift+Enter)`,`一覧で表示（Shift+Enter）`,`以列表显示（Shift+Enter）`],searchResults:[`Search results`,`検索結果`,`搜索结果`],words:[`Search terms`,`キーワード`,`关键词`],matches:[`{0} {match|matches}`,`{0} 件`,`{0} 个结果`],atLeastMatches:[`At least {0} {match|matches}`,`{0} 件以上`,`至少 {0} 个结果`],onlyProblems:[`Only with problems`,`問題のあるもののみ`,`仅显示有问题的`],checkedFirst:[`Only the first {0} matches were checked for problems.`,`問題を確認したのは最初の {0} 件だけです。`,`仅检查了前 {0} 个结果是否有问题。`],narrowDown:[`There are too many results to list. Use search to narrow them down.`,`一覧に表示しきれません。検索で絞り込んでください。`,`数量超出列表上限，请用搜索缩小范围。`],showMore:[`Show more`,`さらに表示`,`显示更多`],showAll:[`Read more`,`すべて読む`,`展开全部`],showLess:[`Show less`,`折りたたむ`,`收起`],browse:[`Browse`,`一覧`,`浏览`],"tree DATASTORE":[`Data`,`データ`,`数据`],"tree PROCESS":[`Jobs`,`ジョブ`,`作业`],skipTree:[`Skip the tree`,`ツリーをスキップ`,`跳过目录树`],emptyFolder:[`There is nothing here.`,`ここには何もありません。`,`这里没有内容。`],job:[`job`,`ジョブ`,`作业`],columnCount:[`{0} {column|columns}`,`{0} カラム`,`{0} 个字段`],openPage:[`Open its page`,`ページを開く`,`打开详情页`],lineage:[`Lineage`,`リネージ`,`血缘`],actions:[`Actions`,`操作`,`操作`],lastWritten:[`Last written`,`最終書き込み`,`最近写入`],due:[`Due`,`期限`,`应到时间`],link:[`Link`,`リンク`,`链接`],type:[`Type`,`型`,`类型`],brokenTests:[`Tests that break`,`実行できなくなるテスト`,`将无法运行的测试`],fieldsOf:[`Fields of {0}`,`{0} のフィールド`,`{0} 的子字段`],filterColumns:[`Filter the columns`,`カラムを絞り込む`,`筛选字段`],tests:[`Tests`,`テスト`,`测试`],"test passed":[`passed`,`成功`,`通过`],"test failed":[`failed`,`失敗`,`未通过`],"test unknown":[`no known result`,`結果は不明`,`结果未知`],whatBreaks:[`What breaks?`,`何が壊れる？`,`会影响什么？`],noSql:[`This job has no known SQL.`,`このジョブの SQL は不明です。`,`此作业没有已知的 SQL。`],inputsAndReaders:[`Inputs and readers`,`入力と利用先`,`输入与使用方`],readsAndWrites:[`Reads and writes`,`読み書き`,`读写`],madeOf:[`Directly upstream`,`入力`,`来源`],feeds:[`Directly downstream`,`出力先`,`流向`],runsTab:[`Runs`,`実行`,`运行`],history:[`History`,`履歴`,`历史`],compareDays:[`Compare with {0} {day|days} ago`,`{0} 日前と比較`,`与 {0} 天前比较`],changesUpstream:[`SQL and table schema changes in the last {0} days, here and upstream`,`過去 {0} 日間の SQL とスキーマの変更（ここと上流）`,`近 {0} 天此处及上游的 SQL 与表结构变更`],moreChanges:[`There may be more changes than are listed.`,`表示されていない変更がある可能性があります。`,`可能还有未列出的变更。`],noneKnown:[`None known.`,`確認されていません。`,`没有已知的。`],incidents:[`Incidents`,`インシデント`,`故障`],wrongNow:[`What is wrong now?`,`いま何が問題？`,`现在有什么问题？`],noIncident:[`Nothing is failing or late.`,`失敗も遅延もありません。`,`没有失败或延迟。`],noIncidentKnown:[`There are no known incidents, but not everything could be checked.`,`既知のインシデントはありませんが、すべては確認できていません。`,`没有已知故障，但未能检查全部内容。`],lasting:[`For {0}`,`{0} 継続中`,`已持续 {0}`],endangers:[`Puts at risk`,`影響を受ける期限`,`危及`],heldUpBy:[`Held up by`,`遅延の原因：`,`受阻于`],options:[`Options`,`オプション`,`选项`],line:[`line {0}`,`{0} 行目`,`第 {0} 行`],indirect:[`+{0} indirect`,`間接 +{0}`,`间接 +{0}`],indirectDown:[`{0} more {table depends|tables depend} on it through filters or joins. Show`,`ほか {0} テーブルがフィルターや結合を通じて依存しています。表示する`,`另有 {0} 张表通过过滤或关联依赖它。显示`],indirectUp:[`{0} more {table affects|tables affect} its rows. Show`,`ほか {0} テーブルが行を左右します。表示する`,`另有 {0} 张表决定其行。显示`],withHidden:[`(including {0} that you hid)`,`（非表示の {0} 件を含む）`,`（含已隐藏的 {0} 个）`],ifDropped:[`If it is dropped: {0}`,`削除した場合: {0}`,`如果删除：{0}`],dropNeedsServer:[`Tests and SQL can depend on a column that has no downstream lineage. Before you drop it, run: headwater affected --drop`,`フローがなくても、テストや SQL がカラムを必要とする場合があります。削除前に実行してください: headwater affected --drop`,`即使没有数据流，测试和 SQL 也可能需要该字段。删除前请运行：headwater affected --drop`],"count breaks":[`{0} {dependent breaks|dependents break}`,`{0} 件が壊れる`,`{0} 个中断`],"count tests":[`{0} {test breaks|tests break}`,`テスト {0} 件が壊れる`,`{0} 个测试无法运行`],"count stale":[`{0} {goes|go} stale`,`{0} 件が更新されなくなる`,`{0} 个不再更新`],"count changes":[`{0} {changes|change}`,`{0} 件が変わる`,`{0} 个变化`],"count inactive":[`{0} affected only through inactive edges`,`{0} 件は停止中のフロー経由のみ`,`{0} 个仅经由不再运行的数据流`],"count fixes":[`{0} to fix`,`要修正 {0} 件`,`{0} 个需修改`],filesToEdit:[`{0} {file|files} to edit`,`編集するファイル {0} 件`,`需修改 {0} 个文件`],placesToFix:[`{0} {place|places} to fix`,`修正箇所 {0} 件`,`需修改 {0} 处`],workFirst:[`{0}, {1} of them first`,`{0}（うち {1} 件を先に）`,`{0}，其中 {1} 项需先处理`],shownOf:[`Showing {0} of {1} affected`,`影響を受ける {1} 件中 {0} 件を表示`,`显示 {1} 个受影响项中的 {0} 个`],inLoggedDays:[`in {0} logged {day|days}`,`（ログ {0} 日分）`,`（{0} 天的日志）`],"stage FIRST":[`Fix first`,`最初に修正`,`先修改`],"stage LATER":[`Then fix`,`次に修正`,`再修改`],"need JOB":[`Job`,`ジョブ`,`作业`],"need ENDPOINT":[`Endpoint`,`エンドポイント`,`接口`],"need PAGE":[`Page`,`ページ`,`页面`],"need TASK":[`Job`,`ジョブ`,`作业`],"need LOGGED_QUERY":[`Logged query`,`ログ内のクエリ`,`日志中的查询`],"need MODEL":[`Model`,`モデル`,`模型`],"need TEST":[`Test`,`テスト`,`测试`],"need FOREIGN_KEY":[`Foreign key`,`外部キー`,`外键`],"need GENERATED_COLUMN":[`Generated column`,`生成カラム`,`生成字段`],"need POLICY":[`Row policy`,`行ポリシー`,`行级策略`],"need TRIGGER":[`Trigger`,`トリガー`,`触发器`],"need DATABASE_OBJECT":[`Database object`,`データベースオブジェクト`,`数据库对象`],statement:[`Statement`,`SQL 文`,`语句`],callsPerDay:[`Calls a day: {0} (days observed: {1})`,`1 日あたり {0} 回 (観測日数: {1})`,`每天 {0} 次（观测 {1} 天）`],runsPerDay:[`Runs a day: {0}`,`1 日あたり {0} 回実行`,`每天运行 {0} 次`],lastUsed:[`Last used: {0}`,`最終使用: {0}`,`最近使用：{0}`],inVersion:[`Version {0}`,`バージョン {0}`,`版本 {0}`],loggedReads:[`Logged queries: {0} (days covered: {1})`,`ログ上のクエリ: {0} 件 (対象日数: {1})`,`日志中的查询：{0} 次（覆盖 {1} 天）`],tracedDays:[`Days covered by traces: {0}`,`トレースの対象日数: {0}`,`链路追踪覆盖 {0} 天`],tracedUse:[`Traced services`,`トレース対象のサービス`,`被追踪的服务`],neededTables:[`Tables that it needs`,`必要なテーブル`,`所需的表`],"outcome breaks":[`Breaks`,`壊れる`,`中断`],"outcome stale":[`Goes stale`,`更新されなくなる`,`不再更新`],"outcome changes":[`Changes`,`変わる`,`变化`],"outcome inactive":[`Only through dormant or one-off edges`,`休止中・単発のフロー経由のみ`,`仅经由休眠或一次性数据流`],noValueAffected:[`No values change, but rows do.`,`値は変わりませんが、行が変わります。`,`取值不变，但行会变化。`],nothingKnownAffected:[`No effect was found, but that is not certain.`,`影響は見つかりませんが、確実ではありません。`,`未发现影响，但并不确定。`],notCertain:[`(not certain)`,`（不確実）`,`（不确定）`],withDoubted:[`{0} ({1} in doubt)`,`{0}（うち {1} 件は不確実）`,`{0}（其中 {1} 个存疑）`],seeDoubt:[`In doubt [{0}]`,`不確実 [{0}]`,`存疑 [{0}]`],ownersToTell:[`Owners to notify:`,`連絡する所有者:`,`需通知的负责人：`],allRows:[`Common to all: {0}`,`すべて共通: {0}`,`全部均为：{0}`],otherConditions:[`{0} more {condition does|conditions do} not affect this column`,`このカラムに影響しない条件がほかに {0} 件`,`另有 {0} 个条件不影响该字段`],FILTER:[`Filter:`,`絞り込み条件:`,`过滤条件：`],GROUP_BY:[`Grouped by:`,`集計単位:`,`分组依据：`],"FILTER in":[`Filter in {0}:`,`{0} の絞り込み条件:`,`{0} 中的过滤条件：`],"GROUP_BY in":[`{0} is grouped by:`,`{0} の集計単位:`,`{0} 的分组依据：`],tableCount:[`{0} {table|tables}`,`{0} テーブル`,`{0} 张表`],filterTables:[`Filter the tables`,`テーブルを絞り込む`,`筛选表`],dotLegend:[`Sensitive data (a ring means possibly sensitive)`,`機密データ（輪は可能性のみ）`,`敏感数据（空心表示仅为可能）`],legend:[`Legend`,`凡例`,`图例`],keyDetails:[`Go to the details panel`,`詳細へ移動`,`移到详情`],keyGraph:[`Go to the lineage graph`,`リネージ図へ移動`,`移到血缘图`],findInCode:[`Find in the code`,`コード内を検索`,`在代码中查找`],code:[`Code`,`コード`,`代码`],sourceCode:[`Source`,`ソース`,`源代码`],compiledSql:[`Compiled SQL`,`コンパイル済み SQL`,`编译后的 SQL`],arguments:[`Arguments`,`引数`,`参数`],inTables:[`in {0} tables`,`{0} テーブルにあり`,`见于 {0} 张表`],otherNames:[`{0} more {column has|columns have} a different name. Show`,`名前の異なるカラムがほかに {0} 件。表示する`,`另有 {0} 个其他名称的字段。显示`],withFlows:[`{0} with lineage`,`リネージあり {0} 件`,`{0} 个有血缘`],withoutInputs:[`Origins (no known inputs)`,`ソース（既知の入力なし）`,`源头（无已知输入）`],otherInputs:[`Intermediate nodes`,`途中`,`中间环节`],noSuspectWithoutRuns:[`No SQL or table schema changes were found in {0} {node|nodes} upstream. Failures and delays are unknown because the jobs report no runs.`,`上流の{0}件に SQL やスキーマの変更はありません。ジョブが実行を報告しないため、失敗や遅延は不明です。`,`上游 {0} 个节点中未发现 SQL 或表结构变更。作业未上报运行，因此失败和延迟未知。`],compiledLine:[`compiled line {0}`,`コンパイル後の {0} 行目`,`编译后第 {0} 行`],notKnown:[`Unknown`,`不明`,`未知`],notAllChecked:[`Not everything upstream could be checked, so a cause may have been missed.`,`上流をすべては確認できなかったため、原因を見落としている可能性があります。`,`未能检查全部上游，可能遗漏了原因。`],sourceProblems:[`Sources: {0} {problem|problems}`,`ソース: 問題 {0} 件`,`数据源：{0} 个问题`],rowsToReview:[`{0} {row|rows} to review`,`確認が必要な行 {0} 件`,`{0} 行待查看`],nothingToReview:[`Inconclusive: see the notes below`,`判断できません。下の注記を参照してください`,`尚无结论：请查看下方说明`],unseenReaders:[`People and unconnected tools may still query this data. Connect a query log to find out.`,`人や未接続のツールが参照している可能性はあります。確認にはクエリログが必要です。`,`用户或未接入的工具仍可能查询它，只有查询日志才能确认。`],noTestResults:[`These tests have no known results.`,`これらのテストの結果は不明です。`,`这些测试的结果未知。`]},to={FAILED_RUN:[`実行失敗`,`运行失败`],MISSING_RUN:[`未完了の実行`,`运行缺失`],LATE_PARTITION:[`パーティション遅延`,`分区延迟`],FAILED_TEST:[`テスト失敗`,`测试失败`],ROW_DROP:[`行数の急減`,`行数骤降`],CHANGED_SQL:[`SQLの変更`,`SQL 变更`],CHANGED_SCHEMA:[`スキーマの変更`,`结构变更`],SAFE:[`順調`,`安全`],AT_RISK:[`危険`,`有风险`],MISSED:[`超過`,`已超时`],WAITING:[`待機中`,`等待中`],DONE:[`完了`,`已完成`],FAILED:[`失敗`,`失败`],STALE:[`再実行が必要`,`需重跑`],TABLE:[`テーブル`,`表`],VIEW:[`ビュー`,`视图`],MATERIALIZED_VIEW:[`マテリアライズドビュー`,`物化视图`],COLUMN:[`カラム`,`字段`],TOPIC:[`トピック`,`主题`],STREAM:[`ストリーム`,`流`],KEY_VALUE:[`キーバリュー`,`键值存储`],FILE:[`ファイル`,`文件`],ENDPOINT:[`エンドポイント`,`接口`],PAGE:[`ページ`,`页面`],EVENT:[`イベント`,`事件`],DASHBOARD:[`ダッシュボード`,`仪表板`],CHART:[`チャート`,`图表`],REPORT:[`レポート`,`报表`],METRIC:[`指標`,`指标`],MODEL:[`モデル`,`模型`],SERVICE:[`サービス`,`服务`],APPLICATION:[`アプリケーション`,`应用`],SYNC:[`同期`,`同步`],SCRIPT:[`スクリプト`,`脚本`],QUERY:[`クエリ`,`查询`],UNKNOWN:[`不明`,`未知`],IDENTITY:[`そのまま`,`直接复制`],TRANSFORMATION:[`変換`,`转换`],AGGREGATION:[`集計`,`聚合`],JOIN:[`結合`,`关联`],FILTER:[`フィルター`,`过滤`],GROUP_BY:[`グループ化`,`分组`],SORT:[`並べ替え`,`排序`],WINDOW:[`ウィンドウ`,`窗口`],SCAN:[`読み取り`,`扫描`],PROJECT:[`射影`,`投影`],AGGREGATE:[`集計`,`聚合`],WRITE:[`書き込み`,`写入`],SET:[`集合演算`,`集合运算`],CONDITIONAL:[`条件`,`条件`],OTHER:[`その他`,`其他`],START:[`開始`,`已开始`],RUNNING:[`実行中`,`运行中`],COMPLETE:[`完了`,`已完成`],FAIL:[`失敗`,`失败`],ABORT:[`中止`,`已中止`],LIMIT:[`件数の上限`,`数量上限`],DEADLINE:[`時間切れ`,`超时`],EDGES:[`線の数の上限`,`连线数量上限`]},no={en:`English`,ja:`日本語`,zh:`中文`},ro=[(()=>{try{return localStorage.getItem(`language`)}catch{return null}})()??``,...navigator.languages].map(e=>e.slice(0,2)).find(e=>e in no)??`en`;document.documentElement.lang=ro;var io=Object.keys(no).indexOf(ro),ao=new Intl.NumberFormat(ro);function oo(e){return(t,...n)=>e[t][io].replace(/\{([a-z ]+)\|([a-z ]+)\}/g,n[0]===1?`$1`:`$2`).replace(/\{(\d)\}/g,(e,t)=>{let r=n[Number(t)];return typeof r==`number`?ao.format(r):r??``})}var F=oo(eo),so=e=>to[e]?.[io-1]??e.toLowerCase().replaceAll(`_`,` `),co=e=>new Date(e).toLocaleString(ro,{month:`short`,day:`numeric`,hour:`2-digit`,minute:`2-digit`,hourCycle:`h23`,...e.slice(0,4)!==String(new Date().getFullYear())&&{year:`numeric`}}),lo=co,uo=({activity:e,lastRunAt:t})=>F(e)+(t?` · ${F(`lastRunAt`,co(t))}`:``),fo=e=>new Date(e).toLocaleTimeString(ro,{hour:`2-digit`,minute:`2-digit`,hourCycle:`h23`}),po=Intl.DateTimeFormat().resolvedOptions().timeZone,mo=`recent`,ho=8;function go(){try{let e=JSON.parse(localStorage.getItem(mo)??`[]`);if(Array.isArray(e)&&e.every(e=>typeof e==`string`))return e}catch{}return vo(),[]}function _o(e){if(!e.restricted)try{localStorage.setItem(mo,JSON.stringify([e.id,...go().filter(t=>t!==e.id)].slice(0,ho)))}catch{}}function vo(){try{localStorage.removeItem(mo)}catch{}}var yo={get:()=>sessionStorage.getItem(`token`)??``,set:e=>sessionStorage.setItem(`token`,e)},bo=()=>yo.get()?{Authorization:`Bearer ${yo.get()}`}:{},xo=15,So=1/0,Co;async function wo(){let e=await fetch(`auth/session`,{headers:bo(),signal:AbortSignal.timeout(3e4)});if(!e.ok)throw Error(`HTTP ${e.status}`);let t=await e.json();return So=Date.now()+((t.expiresIn??1/0)-xo)*1e3,t}function To(){return Co??=(window.isSecureContext?navigator.locks.request(`session`,wo):wo()).finally(()=>Co=void 0)}var Eo=!0;async function es(){!Eo&&!Co&&Date.now()<So||(Eo=!1,await To().catch(()=>void 0))}var ts=new BroadcastChannel(`signed-out`);ts&&(ts.onmessage=()=>location.reload());async function ns(){if(vo(),yo.get()){yo.set(``),location.reload();return}let e=await fetch(`auth/logout`,{method:`POST`});if(!e.ok)throw Error(`HTTP ${e.status}`);let{next:t}=await e.json();ts?.postMessage(null),addEventListener(`pageshow`,()=>location.reload()),location.assign(t)}var rs=class extends Error{code;constructor(e,t){super(t),this.code=e}},I=class extends String{__apiType;value;__meta__;constructor(e,t){super(e),this.value=e,this.__meta__=t}toString(){return this.value}};new I(`
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
    `,{fragmentName:`TagMark`}),new I(`
    fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}`,{fragmentName:`NodeSummary`}),new I(`
    fragment Listed on Node {
  ...NodeSummary
  description
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    columns(first: 1) {
      totalCount
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`,{fragmentName:`Listed`}),new I(`
    fragment Defined on DefinedTest {
  name
  kind
  column
  columns
  arguments {
    name
    value
  }
  sql
}
    `,{fragmentName:`Defined`}),new I(`
    fragment ReportedSource on NodeSource {
  origin
  authority
  name {
    id
    region
    namespace
    name
  }
  evidence
  facts
  overruled
  since
  until
}
    `,{fragmentName:`ReportedSource`}),new I(`
    fragment Reporters on Node {
  __typename
  ... on DataStore {
    reportedBy {
      ...ReportedSource
    }
  }
  ... on Process {
    reportedBy {
      ...ReportedSource
    }
    writes {
      producers {
        id
        region
        namespace
        name
      }
    }
  }
}
    fragment ReportedSource on NodeSource {
  origin
  authority
  name {
    id
    region
    namespace
    name
  }
  evidence
  facts
  overruled
  since
  until
}`,{fragmentName:`Reporters`}),new I(`
    fragment PathNode on Node {
  __typename
  id
  name
  restricted
  ... on DataStore {
    storeKind: kind
  }
  ... on Process {
    processKind: kind
  }
  ... on Column {
    path
    dataStore {
      id
    }
  }
}
    `,{fragmentName:`PathNode`}),new I(`
    fragment ReportValue on ReportValue {
  text
  number
  estimated
}
    `,{fragmentName:`ReportValue`}),new I(`
    fragment StarterRule on TagRule {
  name
  tag
  value
  column
  except
  type
  description
}
    `,{fragmentName:`StarterRule`}),new I(`
    fragment StarterMatches on TagRuleDryRun {
  matches {
    rule
    node {
      id
      region
      namespace
      name
      description
      tags {
        ...TagMark
      }
      ... on Column {
        path
      }
    }
  }
  totalCount
  complete
  gaps {
    region
    reason
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}`,{fragmentName:`StarterMatches`}),new I(`
    fragment Problem on Finding {
  kind
  since
  until
  evidence: evidencePhrase
  node {
    __typename
    id
    name
    owners
  }
}
    `,{fragmentName:`Problem`}),new I(`
    fragment RunData on RunData {
  nodeId
  name
  partitions
  basis
  replacedAt
}
    `,{fragmentName:`RunData`}),new I(`
    fragment LinkedRun on LineageRun {
  process {
    id
    name
  }
  runId
  state
  startedAt
}
    `,{fragmentName:`LinkedRun`}),new I(`
    fragment NeedDetails on Need {
  kind
  name
  statement
  file
  line
  doubt: doubtPhrase
  callsPerDay
  observedDays
  lastUsedAt
  version
}
    `,{fragmentName:`NeedDetails`}),new I(`
    fragment Alert on Notification {
  time
  title
  lines
  receiver
}
    `,{fragmentName:`Alert`}),new I(`
    fragment ReadStore on ReportedName {
  id
  region
  namespace
  name
}
    `,{fragmentName:`ReadStore`}),new I(`
    fragment PlanOperator on PlanNode {
  number
  operator
  inputs
  snippet
}
    `,{fragmentName:`PlanOperator`}),new I(`
    fragment NodeDetails on Node {
  ...NodeSummary
  description
  updatedAt
  tags {
    from
    why
  }
  notices {
    name
    owner
    until
  }
  hiddenBy {
    reason
    owner
  }
  declarations {
    kind
    removed
    of {
      region
      namespace
      name
    }
    column
    from {
      region
      namespace
      name
    }
    fromColumn
    value
    who
    time
    why
  }
  ... on Column {
    dataStore {
      id
      producers {
        owners
      }
    }
  }
  ... on DataStore {
    url
    aliases
    producers {
      id
      name
      processKind: kind
      owners
    }
    consumers {
      id
      name
      processKind: kind
      owners
    }
    partitions(first: 3) {
      nodes {
        name
        createdAt
        expectedBy
      }
    }
  }
  ... on Process {
    sql
    source {
      text
      language
    }
    dialect
    unresolved
    provisional
    lastRun {
      state
      startedAt
      endedAt
    }
    plan {
      ...PlanOperator
    }
    reads {
      id
      namespace
      name
    }
    writes {
      id
      namespace
      name
    }
  }
}
    fragment PlanOperator on PlanNode {
  number
  operator
  inputs
  snippet
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`,{fragmentName:`NodeDetails`}),new I(`
    fragment Destination on DataStore {
  id
  namespace
  name
  kind
  owners
  url
  producers {
    owners
  }
}
    `,{fragmentName:`Destination`}),new I(`
    fragment Distances on Lineage {
  nodes {
    distance
    node {
      id
    }
  }
}
    `,{fragmentName:`Distances`}),new I(`
    fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
    `,{fragmentName:`DoubtCause`}),new I(`
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
    fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}`,{fragmentName:`Doubt`}),new I(`
    fragment Hop on Lineage {
  edges {
    from
    to
    kinds
    coarse
    activity
    lastRunAt
    sources {
      kinds
      origin
      provisional
      expression
      process {
        region
        namespace
        restricted
        id
      }
    }
  }
  complete
  doubts {
    ...Doubt
  }
  hidden {
    temporary
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}`,{fragmentName:`Hop`});var is=new I(`
    query Branches($kind: NodeKind!, $path: [String!]!, $first: Int!) {
  browse(kind: $kind, path: $path, first: $first) {
    nodes {
      name
      count
      node {
        __typename
        id
        region
        ... on DataStore {
          storeKind: kind
        }
      }
    }
    totalCount
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}`),as=new I(`
    query Folder($kind: NodeKind!, $path: [String!]!, $first: Int!) {
  browse(kind: $kind, path: $path, first: $first) {
    nodes {
      name
      count
      node {
        ...Listed
      }
    }
    totalCount
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Listed on Node {
  ...NodeSummary
  description
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    columns(first: 1) {
      totalCount
    }
  }
}
fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),os=new I(`
    query Results($text: String!, $kinds: [NodeKind!], $type: String, $owner: String, $tag: String, $region: String, $first: Int!, $counted: Boolean! = false) {
  search(
    query: $text
    kinds: $kinds
    type: $type
    owner: $owner
    tag: $tag
    region: $region
    first: $first
    order: RELEVANCE
  ) {
    edges {
      namesakes
      node {
        ...Listed
      }
    }
    similar {
      ...Listed
    }
    totalCount @include(if: $counted)
    indexing
    pageInfo {
      hasNextPage
    }
  }
}
    fragment Listed on Node {
  ...NodeSummary
  description
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    columns(first: 1) {
      totalCount
    }
  }
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),ss=new I(`
    query Resolve($name: String!) {
  lineage(of: { name: $name }, granularity: COLUMN, depth: 0, limit: 1) {
    root {
      id
    }
  }
}
    `),cs=new I(`
    query RegionNames {
  regions {
    name
  }
}
    `),ls=new I(`
    query Columns($of: NodeRef!) {
  node(of: $of) {
    ... on DataStore {
      tests {
        ...Defined
      }
      columns(first: 10000, nested: true) {
        totalCount
        nodes {
          id
          path
          type
          description
          restricted
          tags {
            ...TagMark
          }
        }
      }
    }
  }
}
    fragment Defined on DefinedTest {
  name
  kind
  column
  columns
  arguments {
    name
    value
  }
  sql
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}`),us=new I(`
    query TestResults($of: NodeRef!) {
  runs(of: $of, first: 1) {
    tests {
      name
      column
      passed
      warning
    }
    gaps {
      region
      reason
    }
  }
}
    `),ds=new I(`
    query Neighbours($of: NodeRef!) {
  lineage(of: $of, depth: 1, limit: 1000, filter: { showUnimportant: true }) {
    nodes {
      upstream
      downstream
      node {
        ...Listed
      }
    }
    edges {
      from
      to
      probe
    }
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Listed on Node {
  ...NodeSummary
  description
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    columns(first: 1) {
      totalCount
    }
  }
}
fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),fs=new I(`
    query History($of: NodeRef!, $since: DateTime) {
  rootCause(of: $of, symptom: WRONG, since: $since, first: 100) {
    suspects {
      cause {
        ...Problem
      }
      consequences {
        ...Problem
      }
      consequenceCount
    }
    suspectCount
    complete
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Problem on Finding {
  kind
  since
  until
  evidence: evidencePhrase
  node {
    __typename
    id
    name
    owners
  }
}`),ps=new I(`
    mutation AcknowledgeIncident($incident: ID!, $acknowledged: Boolean!, $note: String) {
  acknowledgeIncident(
    incident: $incident
    acknowledged: $acknowledged
    note: $note
  ) {
    version
  }
}
    `),ms=new I(`
    mutation AssignIncident($incident: ID!, $to: String, $note: String) {
  assignIncident(incident: $incident, to: $to, note: $note) {
    version
  }
}
    `),hs=new I(`
    mutation MuteIncident($incident: ID!, $until: DateTime, $note: String) {
  muteIncident(incident: $incident, until: $until, note: $note) {
    version
  }
}
    `),gs=new I(`
    query Incidents($first: Int!, $since: DateTime, $filter: IncidentFilter) {
  incidents(first: $first, since: $since, filter: $filter) {
    nodes {
      id
      state
      assignee
      acknowledgement {
        who
        note
      }
      mute {
        until
      }
      actions {
        kind
        who
        at
        note
        assignee
        until
      }
      cause {
        ...Problem
      }
      consequences {
        ...Problem
      }
      consequenceCount
      deadlines {
        name
        priority
        state
        reason: reasonPhrase
        node {
          id
          name
        }
      }
    }
    totalCount
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment Problem on Finding {
  kind
  since
  until
  evidence: evidencePhrase
  node {
    __typename
    id
    name
    owners
  }
}`),_s=new I(`
    query ProblemsOf($of: [ID!]!, $withDoubts: Boolean!) {
  health(of: $of) {
    unhealthy {
      id
      problems {
        ...Problem
      }
    }
    complete
    doubts @include(if: $withDoubts) {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment Problem on Finding {
  kind
  since
  until
  evidence: evidencePhrase
  node {
    __typename
    id
    name
    owners
  }
}`),vs=new I(`
    query Dependents($of: NodeRef!) {
  lineage(of: $of, direction: DOWNSTREAM, depth: 100, limit: 500) {
    nodes {
      node {
        __typename
        id
        name
      }
    }
    complete
  }
}
    `);new I(`
    query ComponentRoot($of: NodeRef!) {
  lineage(of: $of, granularity: COLUMN, depth: 0, limit: 1) {
    root {
      __typename
      id
      ... on Column {
        dataStore {
          id
        }
      }
    }
  }
}
    `);var ys=new I(`
    query Computation($of: NodeRef!, $asOf: DateTime, $dependencies: [DependencyKind!]!) {
  lineage(
    of: $of
    direction: UPSTREAM
    granularity: COLUMN
    depth: 100
    limit: 500
    asOf: $asOf
    dependencies: $dependencies
    filter: { showUnimportant: true }
  ) {
    nodes {
      node {
        ...NodeSummary
        ... on Column {
          dataStore {
            ...NodeSummary
            producers {
              id
              name
            }
          }
        }
      }
    }
    edges {
      from
      to
      kinds
      coarse
      sources {
        expression
        kinds
        process {
          id
          name
          tags {
            name
          }
        }
      }
    }
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),bs=new I(`
    query InputsOfColumn($of: NodeRef!, $asOf: DateTime, $dependencies: [DependencyKind!]!) {
  lineage(
    of: $of
    direction: UPSTREAM
    granularity: COLUMN
    depth: 1
    asOf: $asOf
    dependencies: $dependencies
    filter: { showUnimportant: true }
  ) {
    nodes {
      node {
        id
        name
        ... on Column {
          path
        }
      }
    }
    edges {
      from
      to
      sources {
        process {
          id
        }
        operators {
          kind
          snippet
        }
      }
    }
    complete
    gaps {
      region
      reason
    }
  }
}
    `),xs=new I(`
    query Inputs($of: NodeRef!, $granularity: Granularity!) {
  lineage(
    of: $of
    direction: UPSTREAM
    granularity: $granularity
    depth: 1
    filter: { showUnimportant: true }
  ) {
    nodes {
      node {
        ...NodeSummary
      }
    }
    edges {
      from
      to
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),Ss=new I(`
    mutation Declare($change: DeclarationInput!) {
  declare(changes: [$change]) {
    position
  }
}
    `),Cs=new I(`
    query ReportedBy($of: NodeRef!) {
  node(of: $of) {
    ...Reporters
  }
}
    fragment ReportedSource on NodeSource {
  origin
  authority
  name {
    id
    region
    namespace
    name
  }
  evidence
  facts
  overruled
  since
  until
}
fragment Reporters on Node {
  __typename
  ... on DataStore {
    reportedBy {
      ...ReportedSource
    }
  }
  ... on Process {
    reportedBy {
      ...ReportedSource
    }
    writes {
      producers {
        id
        region
        namespace
        name
      }
    }
  }
}`),ws=new I(`
    query DoubtCauses($first: Int!) {
  doubtCauses(first: $first) {
    causes {
      cause {
        ...DoubtCause
      }
      affectedCount
      places {
        stableId
        checksum
        label
        reason: reasonPhrase
        tables
        file {
          source
        }
        acceptance {
          reason
          by
          at
          source
        }
        acceptanceExpired
      }
    }
    totalCount
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}`),Ts=new I(`
    mutation AcceptDoubts($doubts: [DoubtInput!]!, $reason: String!) {
  acceptDoubts(doubts: $doubts, reason: $reason) {
    __typename
  }
}
    `),Es=new I(`
    mutation ReopenDoubts($stableIds: [String!]!) {
  reopenDoubts(stableIds: $stableIds) {
    __typename
  }
}
    `),ec=new I(`
    query ReportList {
  reports {
    name
    title
    description
    options {
      name
      description
      default
      choices
    }
  }
}
    `),tc=new I(`
    query Report($name: String!, $options: [ReportOptionInput!]!, $kinds: [String!], $owner: String, $namespace: String, $tag: String, $sort: String, $descending: Boolean!, $first: Int!) {
  report(
    name: $name
    options: $options
    kinds: $kinds
    owner: $owner
    namespace: $namespace
    tag: $tag
    sort: $sort
    descending: $descending
    first: $first
  ) {
    ready
    computing
    time
    ageSeconds
    summary {
      label
      type
      value {
        ...ReportValue
      }
    }
    headline
    notes
    kinds {
      name
      description
      finding
    }
    columns {
      key
      title
      type
    }
    rows {
      kind
      name
      namespace
      reason
      node {
        ...PathNode
        owners
      }
      path {
        ...PathNode
      }
      cells {
        ...ReportValue
      }
    }
    totalCount
    omittedCount
    findingCount
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment PathNode on Node {
  __typename
  id
  name
  restricted
  ... on DataStore {
    storeKind: kind
  }
  ... on Process {
    processKind: kind
  }
  ... on Column {
    path
    dataStore {
      id
    }
  }
}
fragment ReportValue on ReportValue {
  text
  number
  estimated
}`),nc=new I(`
    query TagSettings {
  tagSettings {
    levels
    definitions {
      name
    }
  }
}
    `),rc=new I(`
    query TagPaths($of: NodeRef!, $tag: String) {
  tagged(of: $of, tag: $tag, first: 1000) {
    places {
      node {
        id
      }
      path {
        ...PathNode
      }
    }
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment PathNode on Node {
  __typename
  id
  name
  restricted
  ... on DataStore {
    storeKind: kind
  }
  ... on Process {
    processKind: kind
  }
  ... on Column {
    path
    dataStore {
      id
    }
  }
}`),ic=new I(`
    query AwaitTags($of: NodeRef!) {
  tagged(of: $of, first: 1) {
    complete
  }
}
    `),ac=new I(`
    query Flags($of: NodeRef!) {
  flowFlags(of: $of) {
    number
    kind
    from {
      name
    }
    fromColumn
    toColumn
    why
    who
    at
  }
}
    `),oc=new I(`
    mutation FlagFlow($kind: FlowFlagKind!, $from: NodeRef, $to: NodeRef!, $why: String) {
  flagFlow(kind: $kind, from: $from, to: $to, why: $why) {
    version
  }
}
    `),sc=new I(`
    mutation ResolveFlag($number: Int!, $accept: Boolean!) {
  resolveFlag(number: $number, accept: $accept) {
    version
  }
}
    `),cc=new I(`
    query StarterRules {
  tagSettings {
    starterRules {
      ...StarterRule
    }
    suggestionRules {
      ...StarterRule
    }
  }
}
    fragment StarterRule on TagRule {
  name
  tag
  value
  column
  except
  type
  description
}`),lc=new I(`
    query StarterPreview($rules: [TagRuleInput!]!, $suggestionRules: [TagRuleInput!]!) {
  tagSettings {
    rules {
      name
    }
  }
  byRules: tagRuleDryRun(rules: $rules, first: 1000) {
    ...StarterMatches
  }
  suggested: tagRuleDryRun(rules: $suggestionRules, first: 1000) {
    ...StarterMatches
  }
}
    fragment StarterMatches on TagRuleDryRun {
  matches {
    rule
    node {
      id
      region
      namespace
      name
      description
      tags {
        ...TagMark
      }
      ... on Column {
        path
      }
    }
  }
  totalCount
  complete
  gaps {
    region
    reason
  }
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}`),uc=new I(`
    mutation DefineStarterTag($tag: String!, $level: String) {
  defineTag(name: $tag, level: $level, why: "personal data") {
    changed
  }
}
    `),dc=new I(`
    mutation DeclareTags($changes: [DeclarationInput!]!) {
  declare(changes: $changes) {
    position
  }
}
    `),fc=new I(`
    mutation SetStarterRules($rules: [TagRuleInput!]!) {
  setTagRules(rules: $rules) {
    changed
  }
}
    `),pc=new I(`
    query Health($of: [ID!]!, $at: DateTime) {
  health(of: $of, at: $at) {
    unhealthy {
      id
      problems {
        ...Problem
      }
    }
    complete
    gaps {
      region
      reason
    }
  }
}
    fragment Problem on Finding {
  kind
  since
  until
  evidence: evidencePhrase
  node {
    __typename
    id
    name
    owners
  }
}`),mc=new I(`
    query RootCause($of: NodeRef!, $symptom: Symptom, $at: DateTime, $first: Int!) {
  rootCause(of: $of, symptom: $symptom, at: $at, first: $first) {
    suspects {
      cause {
        ...Problem
      }
      why: whyPhrases
      hops
      path {
        __typename
        id
      }
      consequences {
        ...Problem
      }
      consequenceCount
    }
    suspectCount
    examined
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment Problem on Finding {
  kind
  since
  until
  evidence: evidencePhrase
  node {
    __typename
    id
    name
    owners
  }
}`),hc=new I(`
    query Runs($of: NodeRef!, $at: DateTime, $first: Int! = 7) {
  runs(of: $of, at: $at, first: $first) {
    next
    due {
      time
      why: whyPhrase
    }
    runs {
      runId
      state
      startedAt
      endedAt
      error
      rows
    }
    writes {
      time
      partitions
      rows
    }
    tests {
      passed
    }
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}`),gc=new I(`
    query DeadlineList($name: String, $through: NodeRef, $at: DateTime) {
  deadlines(name: $name, through: $through, at: $at) {
    deadlines {
      name
      priority
      at
      timeZone
      why
      declared
      state
      reason: reasonPhrase
      node {
        id
        name
      }
    }
    totalCount
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}`),_c=new I(`
    query Deadline($name: String!) {
  deadlines(name: $name) {
    deadlines {
      name
      why
      timeZone
      due
      node {
        id
        name
      }
      blame {
        process {
          id
          name
          owners
        }
        error
      }
      criticalPath {
        process {
          id
          name
        }
        state
        error
        start
        finish
        latestFinish
      }
      silent {
        name
      }
      failedTests {
        ...Problem
      }
      owners {
        name
        signed
        signedBy
        tasks {
          process {
            id
            name
          }
          latestFinish
        }
      }
    }
    complete
    gaps {
      region
      reason
    }
  }
}
    fragment Problem on Finding {
  kind
  since
  until
  evidence: evidencePhrase
  node {
    __typename
    id
    name
    owners
  }
}`),vc=new I(`
    mutation SignDeadline($name: String!, $owner: String!) {
  signDeadline(name: $name, owner: $owner) {
    version
  }
}
    `),yc=new I(`
    mutation SetDeadline($name: String!, $of: NodeRef!, $at: String, $timeZone: String!, $priority: String!, $why: String!) {
  setDeadline(
    name: $name
    of: $of
    at: $at
    timeZone: $timeZone
    priority: $priority
    why: $why
  ) {
    version
  }
}
    `),bc=new I(`
    mutation RemoveDeadline($name: String!) {
  removeDeadline(name: $name) {
    version
  }
}
    `),xc=new I(`
    query Watches($of: NodeRef!) {
  notificationRules(of: $of) {
    name
    receiver
    upstream
    events
  }
  notificationReceivers {
    name
  }
}
    `),Sc=new I(`
    mutation Watch($rule: NotificationRuleInput!) {
  setNotificationRule(rule: $rule) {
    version
  }
}
    `),Cc=new I(`
    mutation Unwatch($name: String!) {
  removeNotificationRule(name: $name) {
    version
  }
}
    `),wc=new I(`
    query RunLineage($of: NodeRef!, $runId: String!) {
  runLineage(of: $of, runId: $runId, limit: 100) {
    run {
      inputs {
        ...RunData
      }
      outputs {
        ...RunData
      }
    }
    producers {
      writer {
        ...LinkedRun
      }
      through {
        ...RunData
      }
      evidence
    }
    consumers {
      reader {
        ...LinkedRun
        outputs {
          ...RunData
        }
      }
      evidence
    }
    complete
    truncated {
      reason
    }
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment RunData on RunData {
  nodeId
  name
  partitions
  basis
  replacedAt
}
fragment LinkedRun on LineageRun {
  process {
    id
    name
  }
  runId
  state
  startedAt
}`),Tc=new I(`
    query JobActivity($of: NodeRef!) {
  node(of: $of) {
    __typename
    ... on Process {
      activity
      successor {
        id
        name
      }
      variants {
        reads {
          id
          name
        }
        writes {
          id
          name
        }
        firstSeen
        lastSeen
        intervalSeconds
        activity
      }
    }
  }
}
    `),Ec=new I(`
    query Affected($of: NodeRef!, $change: ImpactChange!, $to: String, $dependencies: [DependencyKind!], $scope: [RowCondition!], $asOf: DateTime) {
  impact(
    of: $of
    change: $change
    to: $to
    dependencies: $dependencies
    scope: $scope
    asOf: $asOf
    limit: 10000
  ) {
    root {
      ...NodeSummary
    }
    fixes {
      stage
      node {
        ...NodeSummary
      }
      process {
        processKind: kind
        id
        name
      }
      reason: reasonPhrase
      doubt: doubtPhrase
      owners
      active
      needs {
        ...NeedDetails
      }
    }
    rootUsage {
      reads
      loggedDays
    }
    tracedDays
    affected {
      node {
        ...NodeSummary
      }
      effect
      cause
      owners
      lines {
        number
        text
      }
      activity
      lastRunAt
      reason: reasonPhrase
      doubt: doubtPhrase
      distance
      priority
      process {
        processKind: kind
        id
        name
        owners
      }
      columns {
        path
      }
      usage {
        reads
        loggedDays
      }
    }
    certain
    tests {
      dataStore
      name
      reason: reasonPhrase
      doubt: doubtPhrase
    }
    excluded {
      from {
        name
      }
      to {
        name
      }
      reason
    }
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment NeedDetails on Need {
  kind
  name
  statement
  file
  line
  doubt: doubtPhrase
  callsPerDay
  observedDays
  lastUsedAt
  version
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),el=new I(`
    query IfDropped($of: NodeRef!, $asOf: DateTime) {
  impact(of: $of, change: DROP, asOf: $asOf, limit: 10000) {
    affected {
      effect
      cause
      activity
      doubt
    }
    tests {
      doubt
    }
    fixes {
      active
    }
    certain
    complete
  }
}
    `),tl=new I(`
    query Backfill($of: NodeRef!, $from: String, $to: String, $dependencies: [DependencyKind!]) {
  backfill(of: [$of], from: $from, to: $to, dependencies: $dependencies) {
    skipped {
      task {
        id
        name
      }
      reason
    }
    steps {
      wave
      task {
        id
        name
      }
      runs {
        from
        to
      }
      sequential
      reason
      unknownWindow
      doubt
    }
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}`),nl=new I(`
    query Needs($of: NodeRef!) {
  needs(of: $of, direction: UPSTREAM) {
    needs {
      ...NeedDetails
      dataStore {
        id
        name
      }
    }
    complete
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment NeedDetails on Need {
  kind
  name
  statement
  file
  line
  doubt: doubtPhrase
  callsPerDay
  observedDays
  lastUsedAt
  version
}`),rl=new I(`
    query RegionStates {
  regions {
    name
    healthy
    problem
    position
    lagSeconds
  }
}
    `),il=new I(`
    query SilentRegions {
  regions {
    name
    healthy
    problem
    sources {
      name
    }
  }
}
    `),al=new I(`
    query RegionCopies {
  regionCopies {
    copies {
      region
      address
      primary
      connected
      lastContact
      entriesBehind
    }
    gaps {
      region
      reason
    }
  }
}
    `),ol=new I(`
    query Gateways {
  catalog {
    leader
    gateways {
      name
      url
      leads
    }
    cluster {
      problems {
        gateway
        message
      }
    }
  }
}
    `),sl=new I(`
    query DeadLetters($first: Int!) {
  deadLetters(first: $first) {
    letters {
      region
      key
      at
      subject
      reason
    }
    hasMore
    gaps {
      region
      reason
    }
  }
}
    `),cl=new I(`
    mutation ReplayDeadLetter($region: String!, $key: String!) {
  replayDeadLetter(region: $region, key: $key)
}
    `),ll=new I(`
    mutation DropDeadLetter($region: String!, $key: String!) {
  dropDeadLetter(region: $region, key: $key)
}
    `),ul=new I(`
    mutation Retract($source: String, $token: String, $namespace: String, $since: DateTime!, $until: DateTime!, $region: String, $apply: Boolean!, $why: String!) {
  retract(
    source: $source
    token: $token
    namespace: $namespace
    since: $since
    until: $until
    region: $region
    apply: $apply
    why: $why
  ) {
    applied
    reports
    estimated
    added
    changed
    deleted
    caveats
    senders {
      region
      client
      source
      reports
      firstArrival
      lastArrival
    }
    changes {
      effect
      region
      namespace
      name
      details
    }
    gaps {
      region
      reason
    }
  }
}
    `),dl=new I(`
    query Receivers {
  notificationReceivers {
    name
    kind
    pending
    lastSuccess
    lastFailure
  }
  notificationRules {
    name
    of {
      name
    }
    receiver
    upstream
    events
  }
}
    `),fl=new I(`
    query SentAlerts($first: Int!) {
  notifications(first: $first) {
    state
    queuedAt
    attempts
    error
    message {
      ...Alert
    }
  }
  notificationReceivers {
    name
    lastError
  }
}
    fragment Alert on Notification {
  time
  title
  lines
  receiver
}`),pl=new I(`
    query AlertPreview($name: String, $rule: NotificationRuleInput) {
  notificationDryRun(name: $name, rule: $rule) {
    totalCount
    messages {
      ...Alert
    }
    complete
    gaps {
      region
      reason
    }
  }
}
    fragment Alert on Notification {
  time
  title
  lines
  receiver
}`),ml=new I(`
    query Reads($user: String, $of: NodeRef, $tag: String, $from: DateTime, $first: Int!) {
  reads(user: $user, of: $of, tag: $tag, from: $from, first: $first) {
    from
    next
    readers {
      user
      dataStore {
        ...ReadStore
      }
      tags
      reads
      lastRead
    }
    reads {
      time
      user
      dataStore {
        ...ReadStore
      }
      through
      columns
      allColumnsKnown
      statement
    }
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment ReadStore on ReportedName {
  id
  region
  namespace
  name
}`),hl=new I(`
    query Recent($of: [NodeRef!]!) {
  nodes(of: $of) {
    results {
      node {
        ...NodeSummary
      }
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),gl=new I(`
    query SearchColumns($text: String!, $tag: String, $owner: String, $type: String, $region: String) {
  search(
    query: $text
    kinds: [DATASTORE]
    tag: $tag
    owner: $owner
    type: $type
    region: $region
    first: 20
  ) {
    nodes {
      ...NodeSummary
      ... on DataStore {
        columns(first: 1000, nested: true) {
          nodes {
            id
            path
          }
        }
      }
    }
    pageInfo {
      hasNextPage
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),_l=new I(`
    query Find($of: NodeRef!) {
  node(of: $of) {
    ...NodeSummary
    ... on Column {
      dataStore {
        id
      }
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),vl=new I(`
    query Lineage($of: NodeRef!, $direction: Direction!, $depth: Int!, $limit: Int!, $asOf: DateTime, $unimportant: Boolean!, $skipUnseen: Boolean!, $columns: Int! = 200) {
  lineage(
    of: $of
    direction: $direction
    depth: $depth
    limit: $limit
    asOf: $asOf
    filter: { showUnimportant: $unimportant, skipUnseen: $skipUnseen }
  ) {
    root {
      id
    }
    nodes {
      upstream
      downstream
      node {
        ...NodeSummary
        ... on DataStore {
          columns(first: $columns, nested: true) {
            totalCount
            nodes {
              id
              path
              type
              restricted
              tags {
                ...TagMark
              }
            }
          }
        }
      }
    }
    edges {
      from
      to
      kinds
      coarse
      activity
      lastRunAt
      crossRegion
      viaGlobal
      probe
      sources {
        origin
        provisional
        process {
          id
          region
          namespace
          name
          restricted
          processKind: kind
          tags {
            name
          }
        }
      }
    }
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
      after
    }
    gaps {
      region
      reason
    }
    hidden {
      temporary
      unimportant
      filtered
      unseen
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),yl=new I(`
    query ColumnLineage($of: NodeRef!, $asOf: DateTime, $dependencies: [DependencyKind!], $unimportant: Boolean!, $skipUnseen: Boolean!) {
  lineage(
    of: $of
    granularity: COLUMN
    depth: 100
    limit: 2000
    asOf: $asOf
    dependencies: $dependencies
    filter: { showUnimportant: $unimportant, skipUnseen: $skipUnseen }
  ) {
    hidden {
      unimportant
      unseen
    }
    nodes {
      upstream
      downstream
      node {
        ...NodeSummary
        ... on Column {
          dataStore {
            ...NodeSummary
          }
        }
      }
    }
    edges {
      from
      to
      kinds
      coarse
      activity
      lastRunAt
      probe
      sources {
        origin
        provisional
        expression
        process {
          id
          region
          namespace
          name
          restricted
          tags {
            name
          }
        }
      }
    }
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),bl=new I(`
    query Overview($by: GroupBy!, $open: [ID!]!) {
  overview(by: $by, open: $open) {
    groups {
      id
      name
      region
      platform
      namespace
      path
      count
      open
    }
    dataStores {
      ...NodeSummary
    }
    flows {
      from
      to
      count
    }
    complete
    gaps {
      region
      reason
    }
  }
  regions {
    name
    healthy
    problem
    lagSeconds
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),xl=new I(`
    query RecentChanges($first: Int!, $meaningful: Boolean!) {
  recentChanges(first: $first, meaningful: $meaningful) {
    changes {
      time
      kind
      cosmetic
      others
      node {
        ...NodeSummary
        ... on Process {
          writes {
            name
            storeKind: kind
            restricted
          }
        }
      }
    }
    gaps {
      region
      reason
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),Sl=new I(`
    query Details($of: NodeRef!) {
  node(of: $of) {
    ...NodeDetails
    ... on DataStore {
      columns(first: 10000, nested: true) {
        totalCount
        nodes {
          id
          path
          type
          description
          restricted
          tags {
            ...TagMark
          }
        }
      }
    }
  }
}
    fragment PlanOperator on PlanNode {
  number
  operator
  inputs
  snippet
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}
fragment NodeDetails on Node {
  ...NodeSummary
  description
  updatedAt
  tags {
    from
    why
  }
  notices {
    name
    owner
    until
  }
  hiddenBy {
    reason
    owner
  }
  declarations {
    kind
    removed
    of {
      region
      namespace
      name
    }
    column
    from {
      region
      namespace
      name
    }
    fromColumn
    value
    who
    time
    why
  }
  ... on Column {
    dataStore {
      id
      producers {
        owners
      }
    }
  }
  ... on DataStore {
    url
    aliases
    producers {
      id
      name
      processKind: kind
      owners
    }
    consumers {
      id
      name
      processKind: kind
      owners
    }
    partitions(first: 3) {
      nodes {
        name
        createdAt
        expectedBy
      }
    }
  }
  ... on Process {
    sql
    source {
      text
      language
    }
    dialect
    unresolved
    provisional
    lastRun {
      state
      startedAt
      endedAt
    }
    plan {
      ...PlanOperator
    }
    reads {
      id
      namespace
      name
    }
    writes {
      id
      namespace
      name
    }
  }
}`),Cl=new I(`
    query SqlOfColumn($of: NodeRef!, $depth: Int!, $limit: Int!) {
  sqlChain(of: $of, depth: $depth, limit: $limit) {
    steps {
      process {
        id
        name
        processKind: kind
      }
      dataStore {
        id
      }
      column
      sql
      formulas {
        name
        expression
      }
      dialect
      assumes
      distance
      line
      conditions {
        kind
        text
        query
        block
        line
        onPath
      }
    }
    complete
    gaps {
      region
      reason
    }
  }
}
    `),wl=new I(`
    query Upstream($of: NodeRef!, $granularity: Granularity!, $asOf: DateTime, $unimportant: Boolean!, $skipUnseen: Boolean!) {
  lineage(
    of: $of
    direction: UPSTREAM
    granularity: $granularity
    depth: 1000
    limit: 10000
    asOf: $asOf
    filter: { showUnimportant: $unimportant, skipUnseen: $skipUnseen }
  ) {
    hidden {
      unimportant
      unseen
    }
    root {
      ...NodeSummary
    }
    nodes {
      distance
      node {
        ...NodeSummary
        ... on Column {
          dataStore {
            storeKind: kind
          }
        }
      }
    }
    edges {
      from
      to
      probe
    }
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),Tl=new I(`
    query Paths($from: NodeRef!, $to: NodeRef!, $asOf: DateTime) {
  paths(from: $from, to: $to, asOf: $asOf, maxDepth: 100, first: 20) {
    paths
    nodes {
      ...NodeSummary
      ... on DataStore {
        columns(first: 200, nested: true) {
          totalCount
          nodes {
            id
            path
            type
            restricted
            tags {
              ...TagMark
            }
          }
        }
      }
    }
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),El=new I(`
    query Destinations($of: NodeRef!, $granularity: Granularity!, $kinds: [String!]!, $asOf: DateTime, $unimportant: Boolean!, $skipUnseen: Boolean!) {
  lineage(
    of: $of
    direction: DOWNSTREAM
    granularity: $granularity
    depth: 100
    limit: 1000
    asOf: $asOf
    filter: {
      dataStoreKinds: $kinds
      showUnimportant: $unimportant
      skipUnseen: $skipUnseen
    }
  ) {
    nodes {
      node {
        __typename
        id
        ...Destination
        ... on Column {
          path
          dataStore {
            ...Destination
          }
        }
      }
    }
    edges {
      from
      to
      kinds
      coarse
      probe
    }
    hidden {
      unseen
    }
    complete
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Destination on DataStore {
  id
  namespace
  name
  kind
  owners
  url
  producers {
    owners
  }
}`),L=new I(`
    query Usage($of: NodeRef!) {
  usage(of: $of) {
    from
    logged
    reads
    readsOfUnknownColumns
    users
    lastRead
    traced {
      ...NeedDetails
      other: node {
        id
        name
      }
    }
    days {
      day
      reads
    }
    columns {
      path
      reads
    }
    complete
    gaps {
      region
      reason
    }
  }
}
    fragment NeedDetails on Need {
  kind
  name
  statement
  file
  line
  doubt: doubtPhrase
  callsPerDay
  observedDays
  lastUsedAt
  version
}`);new I(`
    query SiteFolder($kind: NodeKind!, $path: [String!]!, $after: String) {
  browse(kind: $kind, path: $path, first: 1000, after: $after) {
    nodes {
      name
      count
      node {
        ...Listed
      }
    }
    pageInfo {
      hasNextPage
      endCursor
    }
    doubts {
      kind
    }
  }
}
    fragment Listed on Node {
  ...NodeSummary
  description
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    columns(first: 1) {
      totalCount
    }
  }
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),new I(`
    query SiteNode($of: NodeRef!) {
  columns: node(of: $of) {
    ... on DataStore {
      columns(first: 10000, nested: true) {
        nodes {
          id
          path
          type
          description
          tags {
            ...TagMark
          }
        }
      }
    }
  }
  node(of: $of) {
    ...NodeDetails
    ...Reporters
    facets
    ... on DataStore {
      tests {
        ...Defined
      }
    }
  }
  tablesUp: lineage(of: $of, direction: UPSTREAM, depth: 1, limit: 10000) {
    ...Hop
    ...Distances
  }
  tablesDown: lineage(of: $of, direction: DOWNSTREAM, depth: 1, limit: 10000) {
    ...Hop
    ...Distances
  }
  columnsUp: lineage(
    of: $of
    direction: UPSTREAM
    granularity: COLUMN
    depth: 1
    limit: 10000
  ) {
    ...Hop
  }
  columnsDown: lineage(
    of: $of
    direction: DOWNSTREAM
    granularity: COLUMN
    depth: 1
    limit: 10000
  ) {
    ...Hop
  }
}
    fragment Defined on DefinedTest {
  name
  kind
  column
  columns
  arguments {
    name
    value
  }
  sql
}
fragment PlanOperator on PlanNode {
  number
  operator
  inputs
  snippet
}
fragment ReportedSource on NodeSource {
  origin
  authority
  name {
    id
    region
    namespace
    name
  }
  evidence
  facts
  overruled
  since
  until
}
fragment Reporters on Node {
  __typename
  ... on DataStore {
    reportedBy {
      ...ReportedSource
    }
  }
  ... on Process {
    reportedBy {
      ...ReportedSource
    }
    writes {
      producers {
        id
        region
        namespace
        name
      }
    }
  }
}
fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}
fragment NodeDetails on Node {
  ...NodeSummary
  description
  updatedAt
  tags {
    from
    why
  }
  notices {
    name
    owner
    until
  }
  hiddenBy {
    reason
    owner
  }
  declarations {
    kind
    removed
    of {
      region
      namespace
      name
    }
    column
    from {
      region
      namespace
      name
    }
    fromColumn
    value
    who
    time
    why
  }
  ... on Column {
    dataStore {
      id
      producers {
        owners
      }
    }
  }
  ... on DataStore {
    url
    aliases
    producers {
      id
      name
      processKind: kind
      owners
    }
    consumers {
      id
      name
      processKind: kind
      owners
    }
    partitions(first: 3) {
      nodes {
        name
        createdAt
        expectedBy
      }
    }
  }
  ... on Process {
    sql
    source {
      text
      language
    }
    dialect
    unresolved
    provisional
    lastRun {
      state
      startedAt
      endedAt
    }
    plan {
      ...PlanOperator
    }
    reads {
      id
      namespace
      name
    }
    writes {
      id
      namespace
      name
    }
  }
}
fragment Distances on Lineage {
  nodes {
    distance
    node {
      id
    }
  }
}
fragment Hop on Lineage {
  edges {
    from
    to
    kinds
    coarse
    activity
    lastRunAt
    sources {
      kinds
      origin
      provisional
      expression
      process {
        region
        namespace
        restricted
        id
      }
    }
  }
  complete
  doubts {
    ...Doubt
  }
  hidden {
    temporary
  }
}`);var eu=new I(`
    query Sources {
  regions {
    name
    sources {
      name
      kind
      description
      pulled
      lastAttempt
      lastSuccess
      error
      items
      problemCount
      problems {
        where
        line
        reason
      }
    }
  }
}
    `),tu=new I(`
    query Facets($of: NodeRef!) {
  node(of: $of) {
    facets
  }
}
    `),nu=(e,t)=>({browse:e,folder:t.map(e=>encodeURIComponent(e)||`/`)}),ru=({folder:e})=>e.map(e=>{try{return e===`/`?``:decodeURIComponent(e)}catch{return e}}),iu=(e,t)=>t.every((t,n)=>e[n]===t);function au({namespace:e,name:t},n=``){return[e,...(n||t).split(n||t.includes(`/`)?`/`:`.`).filter(Boolean).slice(0,-1)]}var ou=(e=[])=>e.some(e=>e.kind===`PENDING`)?5e3:6e4,su=[`IDENTITY`,`TRANSFORMATION`,`AGGREGATION`,`CONDITIONAL`],cu=({kinds:e})=>e.filter(e=>su.includes(e)).join()===`IDENTITY`,lu=(e,t)=>`${e} ${t}`;function uu(e,t){let n={nodes:new Map,edges:new Map,before:new Map,after:new Map,starts:new Set,temporary:0,unimportant:0,unseen:0},r=(e,t,n)=>{let r=e.get(t);r?r.add(n):e.set(t,new Set([n]))};for(let i of e){for(let{node:e,upstream:r,downstream:a}of i.nodes)n.nodes.set(e.id,e),i.root.id===t&&e.__typename===`DataStore`&&(r??a)===0&&n.starts.add(e.id);for(let e of i.edges)n.edges.set(lu(e.from,e.to),e),r(n.after,e.from,e.to),r(n.before,e.to,e.from);n.temporary=Math.max(n.temporary,i.hidden.temporary)}for(let t of[`unimportant`,`unseen`]){let[r=0,i=0,...a]=e.map(e=>e.hidden[t]);n[t]=Math.max(r+i,...a)}return n}function du(e,t,n){let r=new Map(n.map(e=>[lu(e.from,e.to),e.probe]));return uu(e.map(e=>({root:{__typename:`DataStore`,id:t},nodes:e.nodes.map(e=>({node:e,upstream:e.id===t?0:null,downstream:null})),edges:e.paths.flatMap(e=>e.slice(1).map((t,n)=>((e,t)=>({from:e,to:t,kinds:[],coarse:!1,activity:`ACTIVE`,lastRunAt:null,crossRegion:!1,viaGlobal:null,sources:[],probe:r.get(lu(e,t))??null}))(e[n],t))),complete:e.complete,doubts:e.doubts,truncated:null,gaps:e.gaps,hidden:{temporary:0,unimportant:0,filtered:0,unseen:0}})),t)}var fu=e=>e.length>22,pu=e=>e.replace(/^[a-z0-9+-]+:\/\//i,``);function mu(e,t,n=1/0,r){let i=new Map(Array.from(t,e=>[e,0]));for(let[t,a]of i)if(a<n)for(let n of e.get(t)??[])i.has(n)||r&&!r(n)||i.set(n,a+1);return i}var hu=/^(.+) \((?:dashboard|chart|metric)(?: .+)?\)$/;function gu(e){let t=hu.exec(e)?.[1];if(t)return[``,t];if(/[ {]/.test(e)||e.startsWith(`/`)&&e.split(`/`).length<3)return[``,e];let n=e.includes(`/`)?e.lastIndexOf(`/`):e.lastIndexOf(`.`);return n>0&&n<e.length-1?[e.slice(0,n+1),e.slice(n+1)]:[``,e]}function _u(e){let[t,n]=gu(e);return t.split(t.endsWith(`/`)?/(?<=.\/)/:/(?<=\.)/).at(-1)+n}var vu=e=>e.__typename===`Column`&&!(e.restricted&&e.name===e.path)?`${e.name}#${e.path}`:e.name,yu=e=>e.__typename===`DataStore`?e.storeKind:e.__typename===`Process`?e.processKind:`COLUMN`,bu=e=>e&&e.__typename!==`Column`&&e.environment||``,xu=e=>e.restricted?`RESTRICTED`:yu(e);function Su(e,t){let n=new Map;for(let r of e){let e=t(r);n.get(e)?.push(r)||n.set(e,[r])}return n}var Cu=e=>/[/ ]/.test(e)?` › `:`.`,wu=(e,t)=>t?e+Cu(e)+t:e,Tu=({name:e,path:t,restricted:n})=>_u(e)+(!t||n&&e===t?``:Cu(e)+t);function Eu({name:e,namespace:t,region:n},r){let i=_u(e);return[e.endsWith(i)?e.slice(0,-i.length).replace(/[./]$/,``):``,pu(t),r&&n||``]}function ed(e,t){let[n=[],...r]=e.map(t),i=n.map((e,t)=>r.every(n=>n[t]===e)),a=(e,t)=>e.filter((e,n)=>e&&i[n]===t).join(` · `);return{shared:a(n,!0),own:e=>a(t(e),!1)}}var td=e=>(e??``).slice(0,400).replace(/^ {0,3}(#{1,6}|>|[-*+]) +/gm,``).replace(/!?\[([^\]]*)\]\([^)]*\)/g,`$1`).replace(/(?<![\w*])(\*{1,2}|__)(\S(?:.*?\S)??)\1(?![\w*])/g,`$2`).replaceAll("`",``).replace(/\s+/g,` `).trim(),nd=`[withheld]`,rd=/restricted-[0-9a-f]{16}(?:#restricted-[0-9a-f]{16})?/g,id=new Set([`evidence`,`reason`,`doubt`]),ad=`modulepreload`,od={},sd={},cd=function(e,t,n){if(t in e)return e[t];let r=n();if(!r){e[t]=void 0;return}let i=r.then(()=>{e[t]=void 0},n=>{throw delete e[t],n});return e[t]=i,i},ld=function(e,t,n){let r=Promise.resolve();if(t&&t.length>0){let e,i=document.querySelector(`meta[property=csp-nonce]`),a=i?.nonce||i?.getAttribute(`nonce`);r=function(e){return Promise.all(e.map(e=>Promise.resolve(e).then(e=>({status:`fulfilled`,value:e}),e=>({status:`rejected`,reason:e}))))}(t.map(t=>{var r;t=function(e,t){return new URL(e,t).href}(t,n);let i=(r=t,import.meta.resolve?new URL(import.meta.resolve(r)):new URL(r,import.meta.url)),o=i.pathname.endsWith(`.css`);return cd(od,i.href,()=>{if(e===void 0){e={all:new Set,styles:new Set};let t=document.getElementsByTagName(`link`);for(let n=t.length-1;n>=0;n--){let r=t[n];e.all.add(r.href),r.rel===`stylesheet`&&e.styles.add(r.href)}}let t=o?e.styles:e.all,n=o?sd[i.href]:void 0;if(!n&&t.has(i.href))return;let r=document.createElement(`link`);if(r.rel=o?`stylesheet`:ad,o||(r.as=`script`),r.crossOrigin=``,r.href=i.href,a&&r.setAttribute(`nonce`,a),n&&delete sd[i.href],n?.isConnected?n.replaceWith(r):document.head.appendChild(r),o)return new Promise((e,t)=>{let n=a=>{r.removeEventListener(`load`,n),r.removeEventListener(`error`,n),a.type===`error`?(sd[i.href]=r,t(Error(`Unable to preload CSS for ${i}`))):e(a)};r.addEventListener(`load`,n),r.addEventListener(`error`,n)})})}).filter(e=>e!==void 0))}function i(e){let t=new Event(`vite:preloadError`,{cancelable:!0});if(t.payload=e,window.dispatchEvent(t),!t.defaultPrevented)throw e}return r.then(t=>{for(let e of t||[])e.status===`rejected`&&i(e.reason);return e().catch(i)})},ud=(e,t,n)=>ld(e,t,n).then(e=>e?.()),dd=async function(){return ro===`ja`?(await ld(async()=>{let{default:e}=await import(`./ja-CWQr-EIt.js`);return{default:e}},[],import.meta.url)).default:ro===`zh`?(await ld(async()=>{let{default:e}=await import(`./zh-BkekXBAn.js`);return{default:e}},[],import.meta.url)).default:{}}().catch(()=>({}));function fd(e,t,n){if(typeof e==`string`)return e.replaceAll(nd,()=>F(`withheld`));if(`parts`in e)return e.parts.map(e=>fd(e,t,n)).join(``);let r=(e.values??[]).map(e=>fd(e,t,n)),[i=``,a=``]=r;switch(e.kind){case`NAME`:case`COLUMN`:return Tu({name:i,path:a,restricted:i===F(`restricted`)});case`TIME`:return co(a);case`TIME_OF_DAY`:return fo(a);case`IN_LINE`:case`IN_COMPILED_LINE`:if(n)return i}return(t[e.kind]??e.english).replace(/\{(\d)\}/g,(e,t)=>r[Number(t)]??``)}async function pd(e){let t=await dd,n=e=>{for(let r in e){let i=e[r];typeof i==`object`&&i&&r!==`facets`&&(`english`in i||`parts`in i?e[r]=fd(i,t,Array.isArray(e.lines)&&e.lines.length>0):n(i))}};return n({answer:e}),e}var md=e=>e instanceof rs&&e.code===`FORBIDDEN`,hd=e=>e===F(`withheld`),gd={url:`graphql`,headers:()=>es().then(bo),offline:F(`offline`)},_d=f.createContext(gd);async function vd(e,t,n,r=gd){let i=await r.headers(),a;try{a=await fetch(r.url,{method:`POST`,signal:n??null,headers:{"Content-Type":`application/json`,...i},body:JSON.stringify({query:e,variables:t})})}catch(e){throw n?.aborted?e:new rs(`OFFLINE`,r.offline)}let o={restricted:F(`restricted`),withheld:F(`withheld`)},s=await a.text().then(e=>function(e,t){return!e.includes(`restricted-`)&&!e.includes(`[withheld]`)?JSON.parse(e):JSON.parse(e,(e,n)=>{if(typeof n!=`string`)return n;if(n===`[withheld]`)return e===`name`||e===`who`?t.restricted:t.withheld;let r=n.replace(rd,t.restricted);return id.has(e)?r.replaceAll(nd,t.withheld):r})}(e.replace(yd,`$1`),o)).catch(()=>null);await pd(s?.data);let c=s?.errors?.[0];if(s?.data&&(!c||Object.values(s.data).some(e=>e!==null)))return{...s.data,...c&&{warning:c.message}};throw c?new rs(c.extensions?.code??`INTERNAL`,c.message):a.status===403?new rs(`FORBIDDEN`,`HTTP 403`):new rs(a.status===401?`UNAUTHENTICATED`:`OFFLINE`,`${F(`offline`)} (HTTP ${a.status})`)}var yd=/("(?:id|from|to)":"[\w-]{22,32})@[^"]*/g,bd={OFFLINE:2,UNAVAILABLE:1,OVERLOADED:2,TIMEOUT:2},xd=new yt({defaultOptions:{queries:{staleTime:3e4,networkMode:`always`,retry:(e,t)=>t instanceof rs&&e<(bd[t.code]??0)}}}),Sd=e=>void e.cancelQueries().then(()=>e.invalidateQueries());function R(e,t,n={}){let r=n.refresh??!1,i=f.useContext(_d);return en({queryKey:[String(e),t],queryFn:({signal:n})=>vd(e,t,n,i),enabled:(n.enabled??!0)&&!0,refetchInterval:e=>typeof r==`function`?r(e.state.data):r,...typeof r==`number`&&{staleTime:2e3},...n.retry===!1&&{retry:!1},...n.keep&&{placeholderData:he}})}var Cd=()=>history.state??{},wd=(e,t)=>history.replaceState({...Cd(),[e]:t},``),Td=()=>document.querySelector(`.pane, main.list`);function Ed(e,t){let[n,r]=f.useState();return[n?.key===e?n.value:Cd()[e]??t,t=>{wd(e,t),r({key:e,value:t})}]}var ef=()=>wd(`scroll`,Td()?.scrollTop??0);function tf(e){document.activeElement===document.body&&e?.focus({preventScroll:!0})}var nf={of:``,selected:``,process:``,up:1,down:1,grown:[],path:``,open:[],hidden:[],pinned:[],by:``,at:``,compare:!1,direct:!0,whole:!1,table:``,unimportant:!1,inactive:!1,unseen:!1,possible:!1,production:!1,change:`DATA`,rows:``,newType:``,selectOnly:!1,deadline:``,columnUp:-1,columnDown:-1,unfolded:[],allLines:!1,trail:[],report:``,kind:``,owner:``,options:[],sort:``,descending:!1,symptom:``,about:``,tab:``,filter:``,line:``,browse:``,folder:[],find:``,tag:``,unhealthy:!1,incidents:!1,namespace:``,state:``,assignee:``,user:``,days:7,operations:``};function rf(e){let t=new URLSearchParams(e),n={...nf};for(let[e,r]of Object.entries(nf)){let i=t.get(e);i!==null&&(n[e]=Array.isArray(r)?i.split(` `).filter(Boolean):typeof r==`number`?Math.min(1e3,Math.max(0,Number(i)||0)):typeof r==`boolean`?i===`true`:i)}return n}var af=new Map;function of(e){let t=new URLSearchParams;for(let[n,r]of Object.entries(e)){let i=nf[n],a=n===`of`||n===`about`?af.get(e[n]):void 0;String(r)!==String(i)&&t.set(n,a??(Array.isArray(r)?r.join(` `):String(r)))}let n=t.toString();return location.pathname+(n&&`?`+n)}var sf=rf(location.search),cf=new Set;function lf(e){sf=e;for(let e of cf)e()}window.addEventListener(`popstate`,()=>{lf(rf(location.search)),function(){let e=Number(Cd().scroll);if(!e)return;let t=()=>Td()?.scrollTo({top:e}),[n,r]=[new MutationObserver(t),new AbortController],i=()=>{n.disconnect(),r.abort()};n.observe(document.body,{childList:!0,subtree:!0});for(let e of[`wheel`,`pointerdown`,`keydown`,`click`,`popstate`])addEventListener(e,i,{signal:r.signal});t()}()});function uf(e,t,n=nf){let{columnUp:r,columnDown:i,unfolded:a}=t.selected===void 0||t.selected===e.selected?e:n,o=[`of`,`selected`,`process`].some(n=>t[n]!==void 0&&t[n]!==e[n]);return{...e,columnUp:r,columnDown:i,unfolded:a,symptom:o?n.symptom:e.symptom,...t}}function df(e,t=!1){let n=uf(sf,e);t||ef(),history[t?`replaceState`:`pushState`](t?history.state:null,``,of(n)),lf(n)}var ff=(e,t)=>({of:e,at:new Date(Date.parse(t)-1e3).toISOString().slice(0,19)+`Z`,compare:!0}),pf=(e,t=``,n=!1)=>df({...nf,of:e,selected:t,pinned:sf.pinned,at:sf.at,compare:sf.compare,direct:sf.direct,unimportant:sf.unimportant,unseen:sf.unseen,production:sf.production},n),mf=e=>df({...nf,deadline:e}),hf=`doubts`,gf=`reads`,_f=e=>({report:gf,selected:e}),vf=`backfill`,yf=(e,t=!1)=>df({...nf,...e},t),bf=e=>of({...nf,...e}),xf=e=>yf({report:e}),Sf=()=>df({...nf,by:sf.by}),z=()=>f.useSyncExternalStore(e=>(cf.add(e),()=>cf.delete(e)),()=>sf);function B({to:e,...t}){return v.jsx(`a`,{...t,href:bf(e),onClick:t=>{t.metaKey||t.ctrlKey||t.shiftKey||t.altKey||(t.preventDefault(),yf(e))}})}var Cf=({id:e,time:t})=>v.jsx(B,{className:`text-link`,to:ff(e,t),children:F(`showChange`)}),wf=({finding:{kind:e,node:t,since:n}})=>e.startsWith(`CHANGED_`)&&v.jsx(Cf,{id:t.id,time:n}),Tf=({processKind:e})=>[`DBT`,`SQLMESH`,`DATAFORM`].includes(e);function Ef({job:e,line:t}){let{at:n}=z();if(!t)return null;let r=F(Tf(e)?`compiledLine`:`line`,String(t));return v.jsx(`small`,{className:`line-link`,children:n?r:v.jsx(B,{to:{about:e.id,tab:`sql`,line:String(t)},children:r})})}function ep(e){return[...Su(e.toSorted((e,t)=>e.rank-t.rank),e=>e.cause.id).values()].map(e=>({...e[0].cause,...e.every(t=>t.remedy===e[0].remedy)&&{remedy:e[0].remedy},doubts:[...new Map(e.map(e=>[e.message,e])).values()]}))}var tp=e=>new Set(e.map(e=>e.stableId)).size,np=[`NOT_CONNECTED`,`INCOMPLETE_ANSWER`];function rp({text:e,causes:t}){let n=t.some(e=>!np.includes(e.kind));return v.jsxs(`details`,{children:[v.jsx(`summary`,{children:e}),v.jsx(`div`,{tabIndex:0,role:`group`,"aria-label":e,children:t.map(e=>v.jsx(ip,{cause:e,isOnly:t.length===1},e.id))}),n&&v.jsx(`p`,{children:v.jsx(B,{to:{report:`doubts`},children:F(`allDoubts`)})})]})}function ip({cause:{summary:e,remedy:t,doubts:n},isOnly:r}){let i=n.every(e=>e.acceptance),a=n.map(e=>{let n=e.acceptance?e.acceptance.reason:e.remedy!==t&&e.remedy;return v.jsxs(`p`,{children:[e.message,n&&v.jsxs(`em`,{children:[` — `,n]})]},e.message)}),o=!i&&v.jsx(`p`,{children:v.jsx(`em`,{children:t})});return r?v.jsxs(v.Fragment,{children:[o,(i||n.length>1)&&a]}):v.jsxs(`section`,{className:`cause`,children:[n.length===1?a:v.jsxs(`details`,{children:[v.jsx(`summary`,{children:F(`causeCount`,tp(n),e)}),a]}),o]})}var ap=Object.defineProperty,V=(e,t)=>ap(e,`name`,{value:t,configurable:!0});function H(e,t){if(typeof e==`function`)return e(t);e!=null&&(e.current=t)}function op(...e){return t=>{let n=!1,r=e.map(e=>{let r=H(e,t);return!n&&typeof r==`function`&&(n=!0),r});if(n)return()=>{for(let t=0;t<r.length;t++){let n=r[t];typeof n==`function`?n():H(e[t],null)}}}}function sp(...e){return f.useCallback(op(...e),e)}V(H,`setRef`),V(op,`composeRefs`),V(sp,`useComposedRefs`);var cp=Object.defineProperty;function lp(...e){let t=new Set;for(let n of e)if(typeof n==`string`)for(let e of n.trim().split(/\s+/))e&&t.add(e);return t.size>0?Array.from(t).join(` `):void 0}((e,t)=>cp(e,`name`,{value:t,configurable:!0}))(lp,`concatAriaDescribedby`);var up=Object.defineProperty,dp=(e,t)=>up(e,`name`,{value:t,configurable:!0});function fp(e){return typeof e==`object`&&!!e&&`then`in e}dp(function(e){return!(!e||{}.toString.call(e)!==`[object Function]`)},`isFunction`),dp(fp,`isPromiseLike`);var pp=Object.defineProperty,mp=Symbol.for(`react.lazy`);function hp(e){return typeof e==`object`&&!!e&&`$$typeof`in e&&e.$$typeof===mp&&`_payload`in e&&fp(e._payload)}((e,t)=>pp(e,`name`,{value:t,configurable:!0}))(hp,`isLazyComponent`);var gp=Object.defineProperty,_p=f.use;function vp(e){let t=e;for(;hp(t)&&typeof _p==`function`;)t=_p(t._payload);return t}((e,t)=>gp(e,`name`,{value:t,configurable:!0}))(vp,`useUnwrappedLazy`);var yp=Object.defineProperty,bp=(e,t)=>yp(e,`name`,{value:t,configurable:!0}),xp=f.use;function Sp(e){let t=f.forwardRef((t,n)=>{let{children:r,...i}=t,a=null,o=!1,s=[];r=vp(r),f.Children.forEach(r,e=>{if(em(e)){o=!0;let t=`child`in e.props?e.props.child:e.props.children;for(;hp(t)&&typeof xp==`function`;)t=xp(t._payload);a=wp(e,t),s.push(a?.props?.children)}else s.push(e)}),a?a=f.cloneElement(a,void 0,s):!o&&f.Children.count(r)===1&&f.isValidElement(r)&&(a=r);let c=a?Ep(a):void 0,l=sp(n,c);if(!a){if(r||r===0)throw Error(o?nm(e):tm(e));return r}let u=Tp(i,a.props??{});return a.type!==f.Fragment&&(u.ref=n?l:c),f.cloneElement(a,u)});return t.displayName=`${e}.Slot`,t}bp(Sp,`createSlot`);var Cp=Symbol.for(`radix.slottable`);bp(function(e){let t=bp(e=>`child`in e?e.children(e.child):e.children,`Slottable`);return t.displayName=`${e}.Slottable`,t.__radixId=Cp,t},`createSlottable`);var wp=bp((e,t)=>`child`in e.props?f.isValidElement(t)?f.cloneElement(t,void 0,e.props.children(t.props.children)):null:f.isValidElement(t)?t:null,`getSlottableElementFromSlottable`);function Tp(e,t){let n={...t};for(let r in t){let i=e[r],a=t[r];/^on[A-Z]/.test(r)?i&&a?n[r]=(...e)=>{let t=a(...e);return i(...e),t}:i&&(n[r]=i):r===`style`?n[r]={...i,...a}:r===`className`?n[r]=[i,a].filter(Boolean).join(` `):r===`aria-describedby`&&(n[r]=lp(a,i))}return{...e,...n}}function Ep(e){let t=Object.getOwnPropertyDescriptor(e.props,`ref`)?.get,n=t&&`isReactWarning`in t&&t.isReactWarning;return n?e.ref:(t=Object.getOwnPropertyDescriptor(e,`ref`)?.get,(n=t&&`isReactWarning`in t&&t.isReactWarning)?e.props.ref:e.props.ref||e.ref)}function em(e){return f.isValidElement(e)&&typeof e.type==`function`&&`__radixId`in e.type&&e.type.__radixId===Cp}bp(Tp,`mergeProps`),bp(Ep,`getElementRef`),bp(em,`isSlottable`);var tm=bp(e=>`${e} failed to slot onto its children. Expected a single React element child or \`Slottable\`.`,`createSlotError`),nm=bp(e=>`${e} failed to slot onto its \`Slottable\`. Expected \`Slottable\` to receive a single React element child.`,`createSlottableError`),rm=n(wa(),1),im=Object.defineProperty,am=[`a`,`button`,`div`,`form`,`h2`,`h3`,`img`,`input`,`label`,`li`,`nav`,`ol`,`p`,`select`,`span`,`svg`,`ul`].reduce((e,t)=>{let n=Sp(`Primitive.${t}`),r=f.forwardRef((e,r)=>{let{asChild:i,...a}=e,o=i?n:t;return typeof window<`u`&&(window[Symbol.for(`radix-ui`)]=!0),v.jsx(o,{...a,ref:r})});return r.displayName=`Primitive.${t}`,{...e,[t]:r}},{});function om(e,t){e&&rm.flushSync(()=>e.dispatchEvent(t))}((e,t)=>im(e,`name`,{value:t,configurable:!0}))(om,`dispatchDiscreteCustomEvent`);var sm=Object.defineProperty,cm=Object.freeze({position:`absolute`,border:0,width:1,height:1,padding:0,margin:-1,overflow:`hidden`,clip:`rect(0, 0, 0, 0)`,whiteSpace:`nowrap`,wordWrap:`normal`}),lm=f.forwardRef(((e,t)=>sm(e,`name`,{value:t,configurable:!0}))(function(e,t){return v.jsx(am.span,{...e,ref:t,style:{...cm,...e.style}})},`VisuallyHidden`)),um=Object.defineProperty,dm=(e,t)=>um(e,`name`,{value:t,configurable:!0});function fm(e,t=[]){let n=[];function r(t,r){let i=f.createContext(r);i.displayName=t+`Context`;let a=n.length;n=[...n,r];let o=dm(t=>{let{scope:n,children:r,...o}=t,s=n?.[e]?.[a]||i,c=f.useMemo(()=>o,Object.values(o));return v.jsx(s.Provider,{value:c,children:r})},`Provider`);function s(n,o,s={}){let{optional:c=!1}=s,l=o?.[e]?.[a]||i,u=f.useContext(l);if(u)return u;if(r!==void 0)return r;if(!c)throw Error(`\`${n}\` must be used within \`${t}\``)}return o.displayName=t+`Provider`,dm(s,`useContext`),[o,s]}dm(r,`createContext`);let i=dm(()=>{let t=n.map(e=>f.createContext(e));return dm(function(n){let r=n?.[e]||t;return f.useMemo(()=>({[`__scope${e}`]:{...n,[e]:r}}),[n,r])},`useScope`)},`createScope`);return i.scopeName=e,[r,pm(i,...t)]}function pm(...e){let t=e[0];if(e.length===1)return t;let n=dm(()=>{let n=e.map(e=>({useScope:e(),scopeName:e.scopeName}));return dm(function(e){let r=n.reduce((t,{useScope:n,scopeName:r})=>{let i=n(e)[`__scope${r}`];return{...t,...i}},{});return f.useMemo(()=>({[`__scope${t.scopeName}`]:r}),[r])},`useComposedScopes`)},`createScope`);return n.scopeName=t.scopeName,n}dm(function(e,t){let n=f.createContext(t);n.displayName=e+`Context`;let r=dm(e=>{let{children:t,...r}=e,i=f.useMemo(()=>r,Object.values(r));return v.jsx(n.Provider,{value:i,children:t})},`Provider`);function i(r,i={}){let{optional:a=!1}=i,o=f.useContext(n);if(o)return o;if(t!==void 0)return t;if(!a)throw Error(`\`${r}\` must be used within \`${e}\``)}return r.displayName=e+`Provider`,dm(i,`useContext`),[r,i]},`createContext`),dm(fm,`createContextScope`),dm(pm,`composeContextScopes`);var mm=!!(typeof window<`u`&&window.document&&window.document.createElement),hm=mm?f.useLayoutEffect:()=>{},gm=Object.defineProperty,_m=(e,t)=>gm(e,`name`,{value:t,configurable:!0});function vm(e){let t=e+`CollectionProvider`,[n,r]=fm(t),[i,a]=n(t,{collectionRef:{current:null},itemMap:new Map}),o=_m(e=>{let{scope:t,children:n}=e,r=f.useRef(null),a=f.useRef(new Map).current;return v.jsx(i,{scope:t,itemMap:a,collectionRef:r,children:n})},`CollectionProvider`);o.displayName=t;let s=e+`CollectionSlot`,c=Sp(s),l=f.forwardRef((e,t)=>{let{scope:n,children:r}=e,i=sp(t,a(s,n).collectionRef);return v.jsx(c,{ref:i,children:r})});l.displayName=s;let u=e+`CollectionItemSlot`,d=`data-radix-collection-item`,p=Sp(u),m=f.forwardRef((e,t)=>{let{scope:n,children:r,...i}=e,o=f.useRef(null),s=sp(t,o),c=a(u,n);return f.useEffect(()=>(c.itemMap.set(o,{ref:o,...i}),()=>void c.itemMap.delete(o))),v.jsx(p,{[d]:``,ref:s,children:r})});function h(t){let n=a(e+`CollectionConsumer`,t);return f.useCallback(()=>{let e=n.collectionRef.current;if(!e)return[];let t=Array.from(e.querySelectorAll(`[${d}]`));return Array.from(n.itemMap.values()).sort((e,n)=>t.indexOf(e.ref.current)-t.indexOf(n.ref.current))},[n.collectionRef,n.itemMap])}return m.displayName=u,_m(h,`useCollection`),[{Provider:o,Slot:l,ItemSlot:m},h,r]}_m(vm,`createCollection`);var ym=class e extends Map{static{_m(this,`OrderedDict`)}#e=null;constructor(e){super();for(let[t,n]of e??[])this.set(t,n)}get#t(){return this.#e??=[...super.keys()]}set(e,t){return this.#e&&!this.has(e)&&this.#e.push(e),super.set(e,t),this}insert(e,t,n){let r=this.has(t),i=r?this.size:this.size+1,a=Sm(e),o=a>=0?Math.min(a,i-1):Math.max(i+a,0);if(r?this.#t.indexOf(t)===o:o===this.size)return this.set(t,n),this;let s=this.#t.filter(e=>e!==t);s.splice(o,0,t);let c=s.map(e=>[e,e===t?n:this.get(e)]);this.clear();for(let[e,t]of c)this.set(e,t);return this}with(t,n,r){let i=new e(this);return i.insert(t,n,r),i}before(e){let t=this.#t.indexOf(e)-1;if(!(t<0))return this.entryAt(t)}setBefore(e,t,n){let r=this.#t.indexOf(e);if(r===-1)return this;let i=this.#t.indexOf(t),a=i!==-1&&i<r?r-1:r;return this.insert(a,t,n)}after(e){let t=this.#t.indexOf(e);if((t=t===-1||t===this.size-1?-1:t+1)!==-1)return this.entryAt(t)}setAfter(e,t,n){let r=this.#t.indexOf(e);if(r===-1)return this;let i=this.#t.indexOf(t),a=i!==-1&&i<=r?r:r+1;return this.insert(a,t,n)}first(){return this.entryAt(0)}last(){return this.entryAt(-1)}clear(){return this.#e=null,super.clear()}delete(e){let t=super.delete(e);return t&&(this.#e=null),t}deleteAt(e){let t=this.keyAt(e);return t!==void 0&&this.delete(t)}at(e){let t=bm(this.#t,e);if(t!==void 0)return this.get(t)}entryAt(e){let t=bm(this.#t,e);if(t!==void 0)return[t,this.get(t)]}indexOf(e){return this.#t.indexOf(e)}keyAt(e){return bm(this.#t,e)}from(e,t){let n=this.indexOf(e);if(n===-1)return;let r=n+t;return r<0&&(r=0),r>=this.size&&(r=this.size-1),this.at(r)}keyFrom(e,t){let n=this.indexOf(e);if(n===-1)return;let r=n+t;return r<0&&(r=0),r>=this.size&&(r=this.size-1),this.keyAt(r)}find(e,t){let n=0;for(let r of this){if(Reflect.apply(e,t,[r,n,this]))return r;n++}}findIndex(e,t){let n=0;for(let r of this){if(Reflect.apply(e,t,[r,n,this]))return n;n++}return-1}filter(t,n){let r=[],i=0;for(let e of this)Reflect.apply(t,n,[e,i,this])&&r.push(e),i++;return new e(r)}map(t,n){let r=[],i=0;for(let e of this)r.push([e[0],Reflect.apply(t,n,[e,i,this])]),i++;return new e(r)}reduce(...e){let[t,n]=e,r=e.length>1;if(!r&&this.size===0)throw TypeError(`Reduce of empty OrderedDict with no initial value`);let i=0,a=n;for(let e of this)a=i===0&&!r?e:Reflect.apply(t,this,[a,e,i,this]),i++;return a}reduceRight(...e){let[t,n]=e,r=e.length>1;if(!r&&this.size===0)throw TypeError(`Reduce of empty OrderedDict with no initial value`);let i=n;for(let e=this.size-1;e>=0;e--){let n=this.entryAt(e);i=e===this.size-1&&!r?n:Reflect.apply(t,this,[i,n,e,this])}return i}sort(e){if(typeof e!=`function`)throw TypeError(`OrderedDict.sort requires a compare function`);let t=[...this.entries()].sort(e);this.clear();for(let[e,n]of t)this.set(e,n);return this}toSorted(t){if(typeof t!=`function`)throw TypeError(`OrderedDict.toSorted requires a compare function`);let n=[...this.entries()].sort(t);return new e(n)}toReversed(){let t=new e;for(let e=this.size-1;e>=0;e--){let n=this.keyAt(e),r=this.get(n);t.set(n,r)}return t}toSpliced(...t){let n=[...this.entries()];return n.splice(...t),new e(n)}slice(t,n){let r=new e;for(let e of this.#t.slice(t,n))r.set(e,this.get(e));return r}every(e,t){let n=0;for(let r of this){if(!Reflect.apply(e,t,[r,n,this]))return!1;n++}return!0}some(e,t){let n=0;for(let r of this){if(Reflect.apply(e,t,[r,n,this]))return!0;n++}return!1}};function bm(e,t){if(`at`in Array.prototype)return Array.prototype.at.call(e,t);let n=xm(e,t);return n===-1?void 0:e[n]}function xm(e,t){let n=e.length,r=Sm(t),i=r>=0?r:n+r;return i<0||i>=n?-1:i}function Sm(e){return e!==e||e===0?0:Math.trunc(e)}function Cm(e,t){if(e===t)return!0;if(typeof e!=`object`||typeof t!=`object`||e==null||t==null)return!1;let n=Object.keys(e),r=Object.keys(t);if(n.length!==r.length)return!1;for(let r of n)if(!Object.prototype.hasOwnProperty.call(t,r)||e[r]!==t[r])return!1;return!0}function wm(e,t){return!!(t.compareDocumentPosition(e)&Node.DOCUMENT_POSITION_PRECEDING)}function Tm(e){let t;for(let n of e.keys()){if(t){let e=t.compareDocumentPosition(n);if(!(e&Node.DOCUMENT_POSITION_DISCONNECTED)&&e&Node.DOCUMENT_POSITION_PRECEDING)return!1}t=n}return!0}function Em(e,t){return!e[1].element||!t[1].element?0:wm(e[1].element,t[1].element)?-1:1}function eh(e){let t=e.toSorted(Em);return t.some(([t],n)=>e.keyAt(n)!==t)?t:e}function th(e){return new MutationObserver(t=>{for(let n of t)if(n.type===`childList`){e();return}})}_m(bm,`at`),_m(xm,`toSafeIndex`),_m(Sm,`toSafeInteger`),_m(function(e){let t=e+`CollectionProvider`,[n,r]=fm(t),[i,a]=n(t);i.displayName=e+`CollectionStableContextProvider`;let[o,s]=n(t);o.displayName=e+`CollectionStatefulContextProvider`;let c=_m(({state:e,...t})=>e?v.jsx(u,{...t,state:e}):v.jsx(l,{...t}),`CollectionProvider`);c.displayName=t;let l=_m(e=>{let t=y();return v.jsx(u,{...e,state:t})},`CollectionInit`);l.displayName=e+`CollectionInit`;let u=_m(e=>{let{scope:t,children:n,state:r}=e,[a,s]=r,c=f.useRef(null),l=f.useCallback(e=>{if(c.current?.disconnect(),c.current=null,e){let t=th(()=>{s(eh)});t.observe(e,{childList:!0,subtree:!0}),c.current=t}},[s]),u=f.useRef(new ym),d=f.useCallback(()=>{let e=u.current;return Tm(e)||e.sort(Em),e},[]);return v.jsx(i,{scope:t,collectionElementRef:l,getCollection:d,setCollection:s,registryRef:u,children:v.jsx(o,{scope:t,collection:a,children:n})})},`CollectionProviderImpl`);u.displayName=e+`CollectionProviderImpl`;let d=e+`CollectionSlot`,p=Sp(d),m=f.forwardRef((e,t)=>{let{scope:n,children:r}=e,i=a(d,n),{collection:o}=s(d,n),{setCollection:c}=i,l=sp(t,i.collectionElementRef);return hm(()=>{Tm(o)||c(eh)}),v.jsx(p,{ref:l,children:r})});m.displayName=d;let h=e+`CollectionItemSlot`,g=Sp(h),_=f.forwardRef((e,t)=>{let{scope:n,children:r,...i}=e,o=f.useRef(null),{setCollection:s,registryRef:c}=a(h,n),l=f.useRef(i);Cm(l.current,i)||(l.current=i);let u=l.current,d=sp(t,f.useCallback(e=>{let t=c.current;e?t.set(e,{...l.current,element:e}):o.current&&t.delete(o.current)},[c]),o);hm(()=>{let e=o.current,t=c.current;e&&t.has(e)&&t.set(e,{...u,element:e})},[u,c]);let p=f.useRef(null);return f.useEffect(()=>{let e=o.current,t=p.current;((t?.element??null)!==e||e&&t?.itemData!==u)&&(p.current=e?{element:e,itemData:u}:null,s(n=>{let r=new ym(n);return t&&t.element!==e&&r.delete(t.element),e&&r.set(e,{...u,element:e}),r.sort(Em)}))}),f.useEffect(()=>()=>{let e=p.current;p.current=null,e&&s(t=>{if(!t.has(e.element))return t;let n=new ym(t);return n.delete(e.element),n})},[s]),v.jsx(g,{"data-radix-collection-item":``,ref:d,children:r})});function y(){return f.useState(new ym)}function b(t){let{collection:n}=s(e+`CollectionConsumer`,t);return n}function x(t){let{getCollection:n}=a(e+`CollectionConsumer`,t);return n}return _.displayName=h,_m(y,`useInitCollection`),_m(b,`useCollection`),_m(x,`useGetCollection`),[{Provider:c,Slot:m,ItemSlot:_},{createCollectionScope:r,useCollection:b,useGetCollection:x,useInitCollection:y}]},`createCollection`),_m(Cm,`shallowEqual`),_m(wm,`isElementPreceding`),_m(Tm,`isInDocumentOrder`),_m(Em,`sortByDocumentPosition`),_m(eh,`toDocumentOrder`),_m(th,`getChildListObserver`);var nh=Object.defineProperty,U=(e,t)=>nh(e,`name`,{value:t,configurable:!0});function rh(e,t,{checkForDefaultPrevented:n=!0}={}){return U(function(r){if(e?.(r),n===!1||!r||!r.defaultPrevented)return t?.(r)},`handleEvent`)}function ih(e){return e.nodeType===Node.DOCUMENT_NODE}function ah(e){if(!mm)throw Error(`Cannot access window outside of the DOM`);return oh(e).defaultView??window}function oh(e){if(!mm)throw Error(`Cannot access document outside of the DOM`);return e&&ih(e)?e:e?.ownerDocument??document}function sh(e,t=!1){let{activeElement:n}=oh(e);if(!n?.nodeName)return null;if(uh(n)&&n.contentDocument)return sh(n.contentDocument.body,t);if(t){let e=n.getAttribute(`aria-activedescendant`);if(e){let t=oh(n).getElementById(e);if(t)return t}}return n}function ch(e){return e.nodeType===Node.DOCUMENT_NODE||e.nodeType===Node.DOCUMENT_FRAGMENT_NODE&&`activeElement`in e}function lh(e){let t=oh(e),n=e.getRootNode();return ch(n)?n.activeElement??t.activeElement:t.activeElement}function uh(e){return e.tagName===`IFRAME`}function dh(e,{acceptNode:t,position:n}={}){let r=[],i=oh(e),a=ph(),o=i.createTreeWalker(e,NodeFilter.SHOW_ELEMENT,{acceptNode:U(e=>e===n?NodeFilter.FILTER_ACCEPT:t?t(e):bh(e)&&!a(e)?NodeFilter.FILTER_ACCEPT:NodeFilter.FILTER_SKIP,`acceptNode`)});for(;o.nextNode();)r.push(o.currentNode);return r}function fh(e,t){let n=e.slice(e.findIndex(e=>e===t)+1);return!t||!vh(t)?n:n.filter(e=>!vh(e)||e.checked||!mh(e,t))}function ph(){let e=new Set,t=new Set;return U(function(n){if(vh(n)&&!t.has(n)){let r=hh(n),i=r.find(e=>e.checked&&bh(e)&&Ch(e)&&!e.closest(`[inert]`));for(let n of r)t.add(n),i&&n!==i&&e.add(n)}return e.has(n)},`isUntabbableRadio`)}function mh(e,t){return!vh(e)||!vh(t)?!1:e===t||e.name!==``&&e.name===t.name&&e.form===t.form&&e.getRootNode()===t.getRootNode()}function hh(e){if(!e.name)return[e];let t=e.getRootNode();return Array.from(t.querySelectorAll(`input[type="radio"]`)).filter(t=>mh(t,e))}function gh(e){return e!=null&&typeof e.nodeType==`number`}function _h(e){return e.tagName===`INPUT`}function vh(e){return e.tagName===`INPUT`&&e.type===`radio`}function yh(e){let t=[],n=e?.closest(`fieldset`);for(;n;)Array.from(n.children).find(e=>e.tagName===`LEGEND`)?.contains(e)||t.push(n),n=n.parentElement?.closest(`fieldset`);return t}function bh(e){let t=_h(e)&&e.type===`hidden`;return e.disabled||e.matches(`:disabled`)||e.hidden||t?!1:e.tabIndex>=0}function xh(e){let t=dh(e);return[Sh(t,e),Sh(t.reverse(),e)]}function Sh(e,t){let n=typeof t.checkVisibility==`function`&&t.checkVisibility({checkVisibilityCSS:!0});for(let r of e)if(!(n?!r.checkVisibility({checkVisibilityCSS:!0}):wh(r,{upTo:t})))return r}function Ch(e){return e.checkVisibility?.({checkVisibilityCSS:!0})??!wh(e,{})}function wh(e,{upTo:t}){let n=ah(e);if(n.getComputedStyle(e).visibility===`hidden`)return!0;for(;e;){if(t!==void 0&&e===t)return!1;if(n.getComputedStyle(e).display===`none`)return!0;e=e.parentElement}return!1}U(rh,`composeEventHandlers`),U(function(e){if(typeof e==`number`)return String(e);if(typeof e==`string`&&e!==``)return e},`toValidId`),U(ih,`isDocument`),U(ah,`getOwnerWindow`),U(oh,`getOwnerDocument`),U(sh,`getActiveElement`),U(ch,`isDocumentOrShadowRoot`),U(lh,`getRootActiveElement`),U(uh,`isFrame`),U(dh,`getTabbableCandidates`),U(fh,`getNextTabbableCandidates`),U(ph,`createUntabbableRadioCheck`),U(mh,`isInSameRadioGroup`),U(hh,`getRadioGroup`),U(gh,`isNode`),U(function(e){return e.nodeType===Node.DOCUMENT_FRAGMENT_NODE&&`host`in e},`isShadowRoot`),U(function(e){return e.nodeType===Node.ELEMENT_NODE},`isDOMElement`),U(function(e){return`offsetParent`in e},`isHTMLElement`),U(function(e){return`ownerSVGElement`in e},`isSVGElement`),U(function(e){return`offsetParent`in e||`ownerSVGElement`in e},`isHTMLOrSVGElement`),U(function(e){return e?.tagName===`FORM`},`isFormElement`),U(function(e,t){let n=ah(e),r=null,i=U(e=>{r?.settle();let i=e.composedPath(),a=i[i.length-1],o=U(()=>{r=null,a?.removeEventListener(`reset`,c),n.clearTimeout(l)},`discard`),s=U(()=>{o(),e.defaultPrevented||t(e)},`settle`),c=U(t=>{t===e&&s()},`handlePathEnd`);a?.addEventListener(`reset`,c);let l=n.setTimeout(s);r={settle:s,discard:o}},`handleReset`);return e.addEventListener(`reset`,i),()=>{e.removeEventListener(`reset`,i),r?.discard()}},`addFormResetListener`),U(_h,`isInputElement`),U(vh,`isRadioInputElement`),U(function(e){return yh(e).some(e=>e.disabled)},`isFieldsetDisabled`),U(yh,`getFieldsets`),U(bh,`isTabbableCandidate`),U(xh,`getTabbableEdges`),U(Sh,`findVisible`),U(Ch,`isVisible`),U(wh,`isHidden`),U(function(e,t){return{[`data-radix-${e+`-`+t}`]:``}},`getRadixDataAttributes`),U(function(e,t,n){return n?n.querySelector(`[data-radix-${e}-${t}]`):null},`queryRadixElement`),U(function(e,t,n){return n?n.closest(`[data-radix-${e}-${t}]`):null},`closestRadixElement`);var Th=Object.defineProperty,Eh=(e,t)=>Th(e,`name`,{value:t,configurable:!0}),eg=f.useInsertionEffect||hm;function tg({prop:e,defaultProp:t,onChange:n=Eh(()=>{},`onChange`),caller:r}){let[i,a,o]=ng({defaultProp:t,onChange:n}),s=e!==void 0;return[s?e:i,f.useCallback(t=>{if(s){let n=rg(t)?t(e):t;n!==e&&o.current?.(n)}else a(t)},[s,e,a,o])]}function ng({defaultProp:e,onChange:t}){let[n,r]=f.useState(e),i=f.useRef(n),a=f.useRef(t);return eg(()=>{a.current=t},[t]),f.useEffect(()=>{i.current!==n&&(a.current?.(n),i.current=n)},[n,i]),[n,r,a]}function rg(e){return typeof e==`function`}Eh(tg,`useControllableState`),Eh(ng,`useUncontrolledState`),Eh(rg,`isFunction`);var ig=Object.defineProperty,ag=(e,t)=>ig(e,`name`,{value:t,configurable:!0});function og(e,t){let[n,r]=f.useState(e),i=f.useRef(n);return[n,f.useCallback(e=>{let n=t[i.current][e];n!==void 0&&(i.current=n,r(n))},[t])]}ag(og,`useStateMachine`);var sg=ag(e=>{let{present:t,children:n}=e,r=lg(t),i=typeof n==`function`?n({present:r.isPresent}):f.Children.only(n),a=dg(r.ref,yg(i));return typeof n==`function`||r.isPresent?f.cloneElement(i,{ref:a}):null},`Presence`),cg={mounted:{UNMOUNT:`unmounted`,ANIMATION_OUT:`unmountSuspended`},unmountSuspended:{MOUNT:`mounted`,ANIMATION_END:`unmounted`},unmounted:{MOUNT:`mounted`}};function lg(e){let t=f.useRef(!1),n=f.useRef(void 0),r=f.useRef(null),i=f.useRef(null),a=f.useRef(e),o=f.useRef(`none`),s=f.useRef(!1),[c,l]=og(e?`mounted`:`unmounted`,cg);hm(()=>{let t=i.current,n=a.current;if(n!==e){if(e){o.current=pg(r.current,t),l(`MOUNT`),a.current=e;return}let i=o.current,c=fg(t);if(c===`none`||t?.display===`none`)l(`UNMOUNT`);else{let e=i!==c&&!s.current&&mg(r.current);l(n&&e?`ANIMATION_OUT`:`UNMOUNT`)}a.current=e}},[e,l]),hm(()=>{let t=r.current;if(e&&hg(t)){let e=ah(t);s.current=!0;let n=e.requestAnimationFrame(()=>{s.current=!1,o.current=fg(i.current)});return()=>e.cancelAnimationFrame(n)}},[e,c]),hm(()=>(t.current=!0,a.current&&n.current||l(`ANIMATION_END`),()=>{t.current=!1}),[l]);let u=f.useCallback(e=>{let t,n,r=ah(e),s=ag(o=>{if(o.target!==e)return;let s=fg(i.current),c=vg(s,o.animationName),u=o.type===`animationcancel`&&!a.current&&s===`none`&&e.isConnected;if((c||u)&&(l(`ANIMATION_END`),!a.current)){if(!n){let t=e.style.animationFillMode;n=ag(()=>{e.style.animationFillMode===`forwards`&&(e.style.animationFillMode=t)},`restoreFillMode`)}e.style.animationFillMode=`forwards`,r.clearTimeout(t),t=r.setTimeout(()=>{n?.(),n=void 0})}},`handleAnimationEnd`),c=ag(t=>{t.target===e&&(o.current=fg(i.current))},`handleAnimationStart`);return e.addEventListener(`animationstart`,c),e.addEventListener(`animationcancel`,s),e.addEventListener(`animationend`,s),()=>{r.clearTimeout(t),n?.(),e.removeEventListener(`animationstart`,c),e.removeEventListener(`animationcancel`,s),e.removeEventListener(`animationend`,s)}},[l]);return{isPresent:[`mounted`,`unmountSuspended`].includes(c),ref:f.useCallback(e=>{if(n.current?.(),n.current=void 0,e){let t=ah(e).getComputedStyle(e);i.current=t,r.current!==e&&(r.current=e,o.current=pg(e,t)),n.current=u(e)}else i.current=null,queueMicrotask(()=>{n.current||(r.current=null,t.current&&l(`ANIMATION_END`))})},[l,u])}}function ug(e,t){if(typeof e==`function`)return e(t);e!=null&&(e.current=t)}function dg(...e){let t=f.useRef(e);t.current=e;let n=f.useRef([]);return f.useCallback(e=>{if(e===null){let e=n.current;n.current=[];for(let t of e)ug(t,null);return}let r=t.current;n.current=r;let i=!1,a=r.map(t=>{let n=ug(t,e);return!i&&typeof n==`function`&&(i=!0),n});if(i)return()=>{n.current=[];for(let e=0;e<a.length;e++){let t=a[e];typeof t==`function`?t():ug(r[e],null)}}},[])}function fg(e){return e?.animationName||`none`}function pg(e,t){return hg(e)?`none`:fg(t)}function mg(e){return!hg(e)||e.getAnimations().some(e=>`animationName`in e&&e.pending&&Number.isFinite(e.effect?.getComputedTiming().endTime))}function hg(e){return typeof e?.getAnimations==`function`}ag(lg,`usePresence`),ag(ug,`setRef`),ag(dg,`useStableComposedRefs`),ag(fg,`getAnimationName`),ag(pg,`getInitialAnimationName`),ag(mg,`isAnimationStarting`),ag(hg,`supportsGetAnimations`);var gg=/\\(?:([0-9a-fA-F]{1,6})(?:\r\n|[ \t\n\f\r])?|([\s\S]))/g;function _g(e){return e.replace(gg,(e,t,n)=>{if(!t)return n;let r=Number.parseInt(t,16);return r===0||r>1114111||r>=55296&&r<=57343?`�`:String.fromCodePoint(r)})}function vg(e,t){let n=0,r=0,i=null,a=ag((n,r)=>{let i=e.slice(n,r);if(!i)return!1;let a=i[0];if((a===`"`||a===`'`)&&i.length>=2&&i[i.length-1]===a)return _g(i.slice(1,-1))===t;let o=_g(i);return o.toLowerCase()!==`none`&&o===t},`matchesToken`);for(let t=0;t<e.length;t++){let o=e[t];if(o===`\\`)t=Math.min(t+1,e.length-1),r=t+1;else if(i!==null)o===i&&(i=null),r=t+1;else if(o===`"`||o===`'`)i=o,r=t+1;else if(o===`,`){if(a(n,r))return!0;r=n=t+1}else o===` `||o===`	`||o===`
`||o===`\f`||o===`\r`?t===n&&(n++,r=n):r=t+1}return i===null&&a(n,r)}function yg(e){let t=Object.getOwnPropertyDescriptor(e.props,`ref`)?.get,n=t&&`isReactWarning`in t&&t.isReactWarning;return n?e.ref:(t=Object.getOwnPropertyDescriptor(e,`ref`)?.get,(n=t&&`isReactWarning`in t&&t.isReactWarning)?e.props.ref:e.props.ref||e.ref)}ag(_g,`unescapeCssName`),ag(vg,`hasAnimationName`),ag(yg,`getElementRef`);var bg=Object.defineProperty,xg=(e,t)=>bg(e,`name`,{value:t,configurable:!0}),Sg=f.useId,Cg=0;function wg(e){let t=Sg();return e||`radix-${t}`}function Tg(e){let[t,n]=f.useState(void 0);return hm(()=>{e||n(e=>e??String(Cg++))},[e]),e||(t?`radix-${t}`:``)}xg(wg,`useIdModern`),xg(Tg,`useIdLegacy`);var Eg=typeof Sg==`function`?wg:Tg,e_=Object.defineProperty,t_={LTR:`ltr`,RTL:`rtl`},n_=f.createContext(void 0);function r_(e){let t=f.useContext(n_);return e||t||t_.LTR}((e,t)=>e_(e,`name`,{value:t,configurable:!0}))(r_,`useDirection`);var i_=Object.defineProperty,a_=f.useInsertionEffect;function o_(e){let t=f.useRef(e);return typeof a_==`function`?a_(()=>{t.current=e}):hm(()=>{t.current=e}),f.useMemo(()=>((...e)=>t.current?.(...e)),[])}((e,t)=>i_(e,`name`,{value:t,configurable:!0}))(o_,`useCallbackRef`);var s_=Object.defineProperty,W=(e,t)=>s_(e,`name`,{value:t,configurable:!0}),[c_,l_]=fm(`DismissableLayer`),[u_,d_]=c_(`DismissableLayerProvider`,{onInertElementsAdded:W(()=>void 0,`onInertElementsAdded`)}),f_=`dismissableLayer.update`,p_=`dismissableLayer.pointerDownOutside`,m_=`dismissableLayer.focusOutside`,h_,g_=f.createContext({layers:new Set,isEscapeDisabled:new WeakMap,handledEscapeEvents:new WeakSet,layersWithOutsidePointerEventsDisabled:new Set,branches:new Set,inertCallbacks:new Map,dismissableSurfaces:new Set,parentLayerRefs:new WeakMap}),__=f.createContext(null),v_=null,y_=f.forwardRef(W(function(e,t){let{disableEscapeKeyDown:n=!1,disableOutsidePointerEvents:r=!1,deferPointerDownOutside:i=!1,onEscapeKeyDown:a,onPointerDownOutside:o,onFocusOutside:s,onInteractOutside:c,onDismiss:l,__scopeDismissableLayer:u,...d}=e,p=f.useContext(g_),m=f.useContext(__),[h,g]=f.useState(null),_=f.useRef(null),y=mm?oh(h):void 0,[,b]=f.useState({}),x=sp(t,g,_),S=Array.from(p.layers),C=Math.max(-1,...Array.from(p.layersWithOutsidePointerEventsDisabled,e=>S.indexOf(e))),w=h?S.indexOf(h):-1,T=p.layersWithOutsidePointerEventsDisabled.size>0||r,E=w>=C,D=f.useRef(!1),ee=!!(o||c||l),O=!!(s||c||l),te=E_(e=>{o?.(e),c?.(e),e.defaultPrevented||l?.()},{ownerDocument:y,deferPointerDownOutside:i,enabled:ee,isDeferredPointerDownOutsideRef:D,dismissableSurfaces:p.dismissableSurfaces,onPendingPointerDownOutsideAtUnmount:W(e=>{o?.(e),c?.(e)},`onPendingPointerDownOutsideAtUnmount`),shouldHandlePointerDownOutside:f.useCallback(e=>{if(!gh(e.composedPath()[0]??e.target))return!1;let t=[...p.branches].some(t=>t1(e,t));return E&&!t},[p.branches,E])}),ne=f.useRef(!0);f.useEffect(()=>{ne.current=!0;let e=window.setTimeout(()=>{ne.current=!1},0);return()=>window.clearTimeout(e)},[]);let k=e1(e=>{if(D.current)return;let t=e.target;[...p.branches].some(e=>e.contains(t))||ne.current&&x_(p.parentLayerRefs,m,t)||(s?.(e),c?.(e),e.defaultPrevented||l?.())},y,O),re=o_(()=>n),ie=o_(e=>{if(e.key!==`Escape`||n||p.handledEscapeEvents.has(e)||e.isComposing||e.keyCode===229)return;let t;for(let e of p.layers)p.isEscapeDisabled.get(e)?.()||(t=e);h&&t===h&&(p.handledEscapeEvents.add(e),a?.(e),!e.defaultPrevented&&l&&(e.preventDefault(),l()))});f.useEffect(()=>{if(h&&y)return y.addEventListener(`keydown`,ie,{capture:!0}),()=>y.removeEventListener(`keydown`,ie,{capture:!0})},[y,h,ie]);let{onInertElementsAdded:ae}=d_(`DismissableLayer`,u);return f.useEffect(()=>{if(h&&y)return r&&(p.layersWithOutsidePointerEventsDisabled.size===0&&(h_=y.body.style.pointerEvents,y.body.style.pointerEvents=`none`,v_=i1(y,p)),p.layersWithOutsidePointerEventsDisabled.add(h),p.inertCallbacks.set(h,ae)),p.isEscapeDisabled.set(h,re),b_(p,h,m),n1(),()=>{r&&(p.layersWithOutsidePointerEventsDisabled.delete(h),p.inertCallbacks.delete(h),p.layersWithOutsidePointerEventsDisabled.size===0&&(y.body.style.pointerEvents=h_,v_?.disconnect(),v_=null))}},[h,y,r,re,p,m,ae]),f.useEffect(()=>()=>{h&&(p.layers.delete(h),p.isEscapeDisabled.delete(h),p.layersWithOutsidePointerEventsDisabled.delete(h),p.parentLayerRefs.delete(h),p.inertCallbacks.delete(h),n1())},[h,p]),f.useEffect(()=>{let e=W(()=>b({}),`handleUpdate`);return document.addEventListener(f_,e),()=>{document.removeEventListener(f_,e)}},[]),v.jsx(__.Provider,{value:_,children:v.jsx(am.div,{...d,ref:x,style:{pointerEvents:T?E?`auto`:`none`:void 0,...e.style},onFocusCapture:rh(e.onFocusCapture,k.onFocusCapture),onBlurCapture:rh(e.onBlurCapture,k.onBlurCapture),onPointerDownCapture:rh(e.onPointerDownCapture,te.onPointerDownCapture,{checkForDefaultPrevented:!1})})})},`DismissableLayer`));function b_(e,t,n){if(n&&e.parentLayerRefs.set(t,n),e.layers.has(t))return;let r=[...e.layers],i=r.findIndex(n=>S_(e.parentLayerRefs,n,t));if(i===-1)e.layers.add(t);else{r.splice(i,0,t),e.layers.clear();for(let t of r)e.layers.add(t)}}function x_(e,t,n){let r=t?.current;for(;r;){if(r.contains(n))return!0;r=e.get(r)?.current}return!1}function S_(e,t,n){let r=e.get(t)?.current;for(;r;){if(r===n)return!0;r=e.get(r)?.current}return!1}W(b_,`addLayer`),W(x_,`isInsideAncestorLayer`),W(S_,`isNestedLayer`);var C_=f.forwardRef(W(function(e,t){let n=f.useContext(g_),r=f.useRef(null),i=sp(t,r);return f.useEffect(()=>{let e=r.current;if(e)return n.branches.add(e),()=>{n.branches.delete(e)}},[n.branches]),v.jsx(am.div,{...e,ref:i})},`DismissableLayerBranch`)),w_=W(()=>{},`NOOP_CLICK_LISTENER_FOR_IOS_SAFARI_TAPS`);W(function(){let e=f.useContext(g_),[t,n]=f.useState(null);return f.useEffect(()=>{if(t)return e.dismissableSurfaces.add(t),t.addEventListener(`click`,w_),()=>{e.dismissableSurfaces.delete(t),t.removeEventListener(`click`,w_)}},[t,e.dismissableSurfaces]),n},`useDismissableLayerSurface`);var T_=W(()=>!0,`IS_TRUE`);function E_(e,t){let{ownerDocument:n,deferPointerDownOutside:r=!1,enabled:i=!0,isDeferredPointerDownOutsideRef:a,dismissableSurfaces:o,onPendingPointerDownOutsideAtUnmount:s,shouldHandlePointerDownOutside:c=T_}=t,l=o_(e),u=f.useRef(null),d=f.useRef(!1),p=f.useRef(new Map),m=f.useRef(e=>{}),h=f.useRef(null),g=o_(e=>({event:e,deferPointerDownOutside:r,onPendingPointerDownOutsideAtUnmount:s})),_=f.useRef(null);return f.useEffect(()=>{if(!i)return;let e=p.current;return()=>{let t=h.current,n=_.current;if(h.current=null,_.current=null,!t||!n)return;let{event:r}=n;n.deferPointerDownOutside&&Array.from(e).some(([e,t])=>t&&(e!==`click`||r.cancelBubble||r.eventPhase===r.NONE))||r1(p_,n.onPendingPointerDownOutsideAtUnmount,t,{discrete:!1})}},[i]),f.useEffect(()=>{if(!i){u.current=null;return}let e=n??oh(null),t=!0,s=null,f=new Set;function v(){s=null,d.current=!1,a.current=!1,p.current.clear(),h.current=null,_.current=null}function y(){return Array.from(p.current.values()).some(Boolean)}function b(e){if(d.current&&([...o].some(t=>t1(e,t))||p.current.set(e.type,!0),e.type===`click`)){_.current=g(e);let t=window.setTimeout(()=>{f.delete(t),d.current&&m.current(e)},0);f.add(t)}}function x(e){d.current&&p.current.set(e.type,!1)}W(v,`resetOutsideInteraction`),W(y,`isOutsideInteractionIntercepted`),W(b,`handleInteractionCapture`),W(x,`handleInteractionBubble`);let S=W(n=>{let i=n.composedPath()[0]??n.target,o=u.current===n;if(u.current=null,i&&!o){let i=function(){e.removeEventListener(`click`,m.current);let t=r&&y();v(),t||r1(p_,l,o,{discrete:!0})};if(W(i,`handleAndDispatchPointerDownOutsideEvent`),!c(n)){e.removeEventListener(`click`,m.current),v();return}let o={originalEvent:n},u=n.pointerType===`touch`||n.button===0&&(r||n.pointerType===`pen`);s=n.pointerId,d.current=!0,a.current=u,p.current.clear(),u?(h.current=o,_.current=null,e.removeEventListener(`click`,m.current),m.current=e=>{e.isTrusted?i():queueMicrotask(()=>{t&&d.current&&i()})},e.addEventListener(`click`,m.current,{once:!0})):i()}else e.removeEventListener(`click`,m.current),v()},`handlePointerDown`),C=W(t=>{d.current&&t.pointerId===s&&(e.removeEventListener(`click`,m.current),v())},`handlePointerCancel`);e.addEventListener(`pointercancel`,C,!0);let w=[`pointerup`,`mousedown`,`mouseup`,`touchstart`,`touchend`,`click`];for(let t of w)e.addEventListener(t,b,!0),e.addEventListener(t,x);let T=window.setTimeout(()=>{f.delete(T),e.addEventListener(`pointerdown`,S)},0);return f.add(T),()=>{t=!1,u.current=null,v();for(let e of f)window.clearTimeout(e);e.removeEventListener(`pointerdown`,S),e.removeEventListener(`pointercancel`,C,!0),e.removeEventListener(`click`,m.current);for(let t of w)e.removeEventListener(t,b,!0),e.removeEventListener(t,x)}},[n,l,r,i,g,a,o,c]),{onPointerDownCapture:i?e=>{u.current=e.nativeEvent}:void 0}}function e1(e,t,n=!0){let r=o_(e),i=f.useRef(!1),a=f.useRef(null);return f.useEffect(()=>{if(!n)return;let e=t??oh(null),o=ah(e),s,c=W(e=>{e.target&&!i.current&&e.target!==a.current&&r1(m_,r,{originalEvent:e},{discrete:!1})},`handleFocus`);e.addEventListener(`focusin`,c);let l=W(()=>{s!==void 0&&(o.clearTimeout(s),s=void 0),a.current=e.activeElement},`handleWindowBlur`),u=W(()=>{s!==void 0&&o.clearTimeout(s),s=o.setTimeout(()=>{a.current=null,s=void 0},0)},`handleWindowFocus`);return o.addEventListener(`blur`,l),o.addEventListener(`focus`,u),()=>{e.removeEventListener(`focusin`,c),o.removeEventListener(`blur`,l),o.removeEventListener(`focus`,u),s!==void 0&&o.clearTimeout(s),a.current=null}},[t,r,n]),{onFocusCapture:W(()=>i.current=!0,`onFocusCapture`),onBlurCapture:W(()=>i.current=!1,`onBlurCapture`)}}function t1(e,t){let n=e.composedPath();return n.length>0?n.includes(t):gh(e.target)&&t.contains(e.target)}function n1(){let e=new CustomEvent(f_);document.dispatchEvent(e)}function r1(e,t,n,{discrete:r}){let i=n.originalEvent.target,a=new CustomEvent(e,{bubbles:!1,cancelable:!0,detail:n});t&&i.addEventListener(e,t,{once:!0}),r?om(i,a):i.dispatchEvent(a)}function i1(e,t){let n=e.body,r=new MutationObserver(e=>{let n=new Set;for(let t of e)for(let e of t.addedNodes)a1(e)&&o1(e)&&(e.style.pointerEvents===``||e.style.pointerEvents===`inherit`)&&n.add(e);if(n.size===0)return;let r=[...t.layers].filter(e=>t.layersWithOutsidePointerEventsDisabled.has(e)),i=r[r.length-1];(i?t.inertCallbacks.get(i):void 0)?.(n)});return r.observe(n,{childList:!0}),r}function a1(e){let t=e.ownerDocument?.defaultView;return t?e instanceof t.Element:e instanceof Element}function o1(e){return`style`in e&&e.style!=null&&typeof e.style==`object`}W(E_,`usePointerDownOutside`),W(e1,`useFocusOutside`),W(t1,`isEventWithinElement`),W(n1,`dispatchUpdate`),W(r1,`handleAndDispatchCustomEvent`),W(i1,`observeBodyPointerEvents`),W(a1,`isAnyElement`),W(o1,`isStylableElement`);var s1=Object.defineProperty,c1=(e,t)=>s1(e,`name`,{value:t,configurable:!0});function l1(e,t){let n=[...e],r=n.indexOf(t);return r!==-1&&n.splice(r,1),n}function u1(e,t){return!Number.isInteger(t)||t<0?[...e]:e.map((n,r)=>e[(t+r)%e.length])}c1(l1,`arrayRemove`),c1(function(e,t,n){return[...e.slice(0,n),t,...e.slice(n)]},`arrayInsert`),c1(u1,`wrapArray`);var d1=Object.defineProperty,G=(e,t)=>d1(e,`name`,{value:t,configurable:!0}),f1=`focusScope.autoFocusOnMount`,p1=`focusScope.autoFocusOnUnmount`,m1={bubbles:!1,cancelable:!0},h1=f.createContext(null);h1.displayName=`ParentFocusScopeContext`;var g1=f.createContext(null);g1.displayName=`FocusScopeTabBoundaryContext`;var _1=f.forwardRef(G(function(e,t){let{loop:n=!1,trapped:r=!1,branches:i,onMountAutoFocus:a,onUnmountAutoFocus:o,...s}=e,[c,l]=f.useState(null),u=o_(a),d=o_(o),p=f.useRef(null),m=f.useRef(void 0),h=sp(t,l),g=f.useRef(i);f.useEffect(()=>{g.current=i});let _=f.useCallback(e=>{if(!e)return!1;if(c?.contains(e))return!0;let t=g.current;return t?t.some(t=>t.contains(e)):!1},[c]),y=f.useRef({paused:!0,pause(){this.paused=!0},resume(){this.paused=!1}}).current,b=f.useContext(g1),x=f.useContext(h1),S=f.useRef({isMounted:!1,pendingNestedMounts:new Set}).current;f.useEffect(()=>{if(!r||!c)return;let e=c,t=oh(e),n=ah(e),i=!1,a=!1;function o(){if(!a){a=!0;try{e0(_(p.current)?p.current:e,{select:!0})}finally{a=!1}}}G(o,`restoreFocus`);let s=new WeakSet;function l(e){if(s.add(e),y.paused||!c)return;let t=e.target;_(t)?(i=!1,p.current=t):o()}function u(e){if(y.paused||!c)return;let t=e.relatedTarget;t!==null&&(_(t)||o())}function d(n){lh(e)===t.body&&(y.paused||!_(p.current))&&n.some(e=>e.removedNodes.length>0)&&(i=!0,f())}function f(){i&&!y.paused&&t.hasFocus()&&(i=!1,lh(e)===t.body&&e0(e))}function m(e){s.has(e)||l(e)}G(l,`handleFocusIn`),G(u,`handleFocusOut`),G(d,`handleMutations`),G(f,`recoverFocus`),G(m,`handleDocumentFocusIn`);let h=T1(e);h.addEventListener(`focusin`,l),h.addEventListener(`focusout`,u),h!==t&&t.addEventListener(`focusin`,m),n.addEventListener(`focus`,f),y.recoverFocus=f;let g=new MutationObserver(d);return g.observe(e,{childList:!0,subtree:!0}),()=>{h.removeEventListener(`focusin`,l),h.removeEventListener(`focusout`,u),t.removeEventListener(`focusin`,m),n.removeEventListener(`focus`,f),y.recoverFocus=void 0,g.disconnect()}},[r,c,y,_]),f.useEffect(()=>{let e;function t(t){let r=t?t.focusedElementBeforeMount:lh(c??oh(c));c&&(e=n(c,r,!!t)),S.isMounted=!0;for(let e of S.pendingNestedMounts)e({focusedElementBeforeMount:r});S.pendingNestedMounts.clear()}function n(e,t,n){window.clearTimeout(m.current),m.current=void 0,t0.add(y);let r=lh(e),i=e.contains(t),a=e.contains(r)?t:r;if(!i){let t=new CustomEvent(f1,m1);e.addEventListener(f1,u),e.dispatchEvent(t),t.defaultPrevented||(C1(r0(dh(e)),{select:!0}),lh(e)===r&&!e.contains(r)&&e0(e))}let o=oh(e),s=T1(e),c;if(n&&!_(lh(e))){t0.remove(y),y.pause();let e=G(()=>{c?.(),t0.add(y)},`activate`),t=G(t=>{_(t.relatedTarget)&&e()},`handleFocusOut`),n=G(t=>{_(t.target)&&e()},`handleFocusIn`);s.addEventListener(`focusout`,t,{capture:!0}),s.addEventListener(`focusin`,n,{capture:!0}),c=G(()=>{s.removeEventListener(`focusout`,t,{capture:!0}),s.removeEventListener(`focusin`,n,{capture:!0}),c=void 0},`stopWaitingForFocus`)}return()=>{c?.(),e.removeEventListener(f1,u);let t=CustomEvent;m.current=window.setTimeout(()=>{m.current=void 0;let n=new t(p1,m1);e.addEventListener(p1,d),e.dispatchEvent(n),n.defaultPrevented||e0(a??o.body,{select:!0}),e.removeEventListener(p1,d),t0.remove(y)},0)}}return G(t,`mount`),G(n,`mountFocusScope`),x&&!x.isMounted?x.pendingNestedMounts.add(t):t(),()=>{x?.pendingNestedMounts.delete(t),S.isMounted=!1,e?.()}},[c,u,d,y,S,x,_]);let C=f.useCallback(e=>{if(!n&&!r||y.paused||e.nativeEvent.isComposing||e.keyCode===229)return;let t=e.key===`Tab`&&!e.altKey&&!e.ctrlKey&&!e.metaKey,i=e.currentTarget,a=lh(i);if(t&&a){let[t,r]=xh(i);if(!(t&&r))a===i&&e.preventDefault();else{let o=e.shiftKey?t:r,s=e.shiftKey?r:t,c=a===o||e.shiftKey&&a===i;if(!c&&i.contains(a)&&(vh(a)||vh(o))){let t=dh(i,{position:a}),n=fh(e.shiftKey?t.reverse():t,a).filter(Ch),[r]=n;r?w1(n,t)&&(e.preventDefault(),e0(r,{preventScroll:!1})):c=vh(a)}c&&(e.preventDefault(),n&&e0(s,{select:!0,preventScroll:!1}))}}},[n,r,y.paused]);return v.jsx(h1.Provider,{value:S,children:v.jsx(g1.Provider,{value:n||r?c:b,children:v.jsx(am.div,{tabIndex:-1,...s,ref:h,onKeyDown:C})})})},`FocusScope`));function v1(){return f.useContext(g1)}G(v1,`useFocusScopeTabBoundary`);var y1=f.createContext(null);function b1({registry:e,children:t}){return e?v.jsx(y1.Provider,{value:e,children:t}):t}function x1(){let[e,t]=f.useState([]);return{nodes:e,registry:f.useMemo(()=>({add:G(e=>t(t=>t.includes(e)?t:[...t,e]),`add`),remove:G(e=>t(t=>t.filter(t=>t!==e)),`remove`)}),[])}}function S1(e){let t=f.useContext(y1);f.useEffect(()=>{if(e&&t)return t.add(e),()=>t.remove(e)},[e,t])}function C1(e,{select:t=!1}={}){let[n]=e;if(!n)return;let r=lh(n);for(let n of e)if(e0(n,{select:t}),lh(n)!==r)return}function w1(e,t){let[n]=e;if(!n)return!1;let r=t.filter(e=>mh(e,n));return r.length>e.length&&e.every(e=>r.includes(e))}function T1(e){let t=e.getRootNode();return t.nodeType===t.DOCUMENT_FRAGMENT_NODE&&`host`in t?t:oh(e)}function E1(e){return e.tagName===`INPUT`&&typeof e.select==`function`}function e0(e,{select:t=!1,preventScroll:n=!0}={}){if(e&&e.focus){let r=lh(e);e.focus({preventScroll:n}),e!==r&&E1(e)&&t&&e.select()}}G(b1,`FocusScopeBranchProvider`),G(x1,`useFocusScopeBranchRegistry`),G(S1,`useFocusScopeBranch`),G(C1,`focusFirst`),G(w1,`isRestOfRadioGroup`),G(T1,`getRootNode`),G(E1,`isSelectableInput`),G(e0,`focus`);var t0=n0();function n0(){let e=[];return{add(t){e.includes(t)||(e[0]?.pause(),e.unshift(t),t.resume())},remove(t){e=l1(e,t);let n=e[0];n?.paused&&(n.resume(),n.recoverFocus?.())}}}function r0(e){return e.filter(e=>e.tagName!==`A`)}G(n0,`createFocusScopesStack`),G(r0,`removeLinks`);var i0=Object.defineProperty,a0=(e,t)=>i0(e,`name`,{value:t,configurable:!0}),o0=f.createContext(null),s0=f.forwardRef(a0(function(e,t){let{container:n,...r}=e,i=f.useContext(o0),a=f.useContext(c0),o=f.useRef(null),s=sp(t,f.useCallback(e=>{o.current?.(),o.current=e&&a?a.register(e):null},[a]));if(!g0())return null;let c=n||i||(mm?oh(null).body:null);return c?rm.createPortal(v.jsx(am.div,{...r,ref:s}),c):null},`Portal`)),c0=f.createContext(null);function l0({registry:e,children:t}){return v.jsx(c0.Provider,{value:e,children:t})}function u0(){let e=f.useContext(c0),[t]=f.useState(()=>{let t=new Set,n=new Set;return{elements:t,register(r){t.add(r);for(let e of n)d0(e,r);let i=e?.register(r);return()=>{t.delete(r);for(let{cleanups:e}of n)e.get(r)?.(),e.delete(r);i?.()}},subscribe(e){let r={listener:e,cleanups:new Map};n.add(r);for(let e of t)d0(r,e);return()=>{n.delete(r)}}}});return t}function d0(e,t){let n=e.listener(t);n&&e.cleanups.set(t,n)}a0(l0,`PortalRegistryProvider`),a0(u0,`usePortalRegistry`),a0(d0,`notifySubscription`);var f0=f.useSyncExternalStore;function p0(){return()=>{}}function m0(){return f0(p0,()=>!0,()=>!1)}function h0(){let[e,t]=f.useState(!1);return hm(()=>t(!0),[]),e}a0(p0,`subscribe`),a0(m0,`useIsHydratedModern`),a0(h0,`useIsHydratedLegacy`);var g0=typeof f0==`function`?m0:h0,_0=Object.defineProperty,K=(e,t)=>_0(e,`name`,{value:t,configurable:!0}),v0=new WeakMap;function y0(e){f.useEffect(()=>{if(e===null)return;let t=oh(e);if(!t.body)return;let n=v0.get(t);n||(n={count:0,start:b0(t),end:b0(t)},v0.set(t,n));let{start:r,end:i}=n;return t.body.firstElementChild!==r&&t.body.insertAdjacentElement(`afterbegin`,r),t.body.lastElementChild!==i&&t.body.insertAdjacentElement(`beforeend`,i),n.count++,()=>{n.count===1&&(n.start.remove(),n.end.remove(),v0.delete(t)),n.count=Math.max(0,n.count-1)}},[e])}function b0(e){let t=e.createElement(`span`);return t.setAttribute(`data-radix-focus-guard`,``),t.tabIndex=0,t.style.outline=`none`,t.style.opacity=`0`,t.style.position=`fixed`,t.style.pointerEvents=`none`,t}K(function(e){return y0(),e.children},`FocusGuards`),K(y0,`useFocusGuards`),K(b0,`createFocusGuard`);var x0=function(){return(x0=Object.assign||function(e){for(var t,n=1,r=arguments.length;n<r;n++)for(var i in t=arguments[n])Object.prototype.hasOwnProperty.call(t,i)&&(e[i]=t[i]);return e}).apply(this,arguments)};function S0(e,t){var n={};for(var r in e)Object.prototype.hasOwnProperty.call(e,r)&&t.indexOf(r)<0&&(n[r]=e[r]);if(e!=null&&typeof Object.getOwnPropertySymbols==`function`)for(var i=0,r=Object.getOwnPropertySymbols(e);i<r.length;i++)t.indexOf(r[i])<0&&Object.prototype.propertyIsEnumerable.call(e,r[i])&&(n[r[i]]=e[r[i]]);return n}var C0=`right-scroll-bar-position`,w0=`width-before-scroll-bar`,T0=`with-scroll-bars-hidden`,E0=`--removed-body-scroll-bar-size`;function ev(e,t){return typeof e==`function`?e(t):e&&(e.current=t),e}var tv=typeof window<`u`?p.useLayoutEffect:p.useEffect,nv=new WeakMap;function rv(e){return e}var iv=function(e){var t=e.sideCar,n=S0(e,[`sideCar`]);if(!t)throw Error("Sidecar: please provide `sideCar` property to import the right car");var r=t.read();if(!r)throw Error(`Sidecar medium not found`);return p.createElement(r,x0({},n))};iv.isSideCarExport=!0;var av=function(e){e===void 0&&(e={});var t=function(e,t){t===void 0&&(t=rv);var n=[],r=!1;return{read:function(){if(r)throw Error("Sidecar: could not `read` from an `assigned` medium. `read` could be used only with `useMedium`.");return n.length?n[n.length-1]:e},useMedium:function(e){var i=t(e,r);return n.push(i),function(){n=n.filter(function(e){return e!==i})}},assignSyncMedium:function(e){for(r=!0;n.length;){var t=n;n=[],t.forEach(e)}n={push:function(t){return e(t)},filter:function(){return n}}},assignMedium:function(e){r=!0;var t=[];if(n.length){var i=n;n=[],i.forEach(e),t=n}var a=function(){var n=t;t=[],n.forEach(e)},o=function(){return Promise.resolve().then(a)};o(),n={push:function(e){t.push(e),o()},filter:function(e){return t=t.filter(e),n}}}}}(null);return t.options=x0({async:!0,ssr:!1},e),t}(),ov=function(){},sv=p.forwardRef(function(e,t){var n=p.useRef(null),r=p.useState({onScrollCapture:ov,onWheelCapture:ov,onTouchMoveCapture:ov}),i=r[0],a=r[1],o=e.forwardProps,s=e.children,c=e.className,l=e.removeScrollBar,u=e.enabled,d=e.shards,f=e.sideCar,m=e.noRelative,h=e.noIsolation,g=e.inert,_=e.allowPinchZoom,v=e.as,y=v===void 0?`div`:v,b=e.gapMode,x=S0(e,[`forwardProps`,`children`,`className`,`removeScrollBar`,`enabled`,`shards`,`sideCar`,`noRelative`,`noIsolation`,`inert`,`allowPinchZoom`,`as`,`gapMode`]),S=function(e,t){var n=function(e,t){var n=p.useState(function(){return{value:e,callback:t,facade:{get current(){return n.value},set current(e){var t=n.value;t!==e&&(n.value=e,n.callback(e,t))}}}})[0];return n.callback=t,n.facade}(null,function(t){return e.forEach(function(e){return ev(e,t)})});return tv(function(){var t=nv.get(n);if(t){var r=new Set(t),i=new Set(e),a=n.current;r.forEach(function(e){i.has(e)||ev(e,null)}),i.forEach(function(e){r.has(e)||ev(e,a)})}nv.set(n,e)},[e]),n}([n,t]),C=x0(x0({},x),i);return p.createElement(p.Fragment,null,u&&p.createElement(f,{sideCar:av,removeScrollBar:l,shards:d,noRelative:m,noIsolation:h,inert:g,setCallbacks:a,allowPinchZoom:!!_,lockRef:n,gapMode:b}),o?p.cloneElement(p.Children.only(s),x0(x0({},C),{ref:S})):p.createElement(y,x0({},C,{className:c,ref:S}),s))});sv.defaultProps={enabled:!0,removeScrollBar:!0,inert:!1},sv.classNames={fullWidth:w0,zeroRight:C0};var cv=function(){if(typeof __webpack_nonce__<`u`)return __webpack_nonce__},lv=function(){var e=0,t=null;return{add:function(n){e==0&&(t=function(){if(!document)return null;var e=document.createElement(`style`);e.type=`text/css`;var t=cv();return t&&e.setAttribute(`nonce`,t),e}())&&(function(e,t){e.styleSheet?e.styleSheet.cssText=t:e.appendChild(document.createTextNode(t))}(t,n),function(e){(document.head||document.getElementsByTagName(`head`)[0]).appendChild(e)}(t)),e++},remove:function(){!--e&&t&&(t.parentNode&&t.parentNode.removeChild(t),t=null)}}},uv=function(){var e=lv();return function(t,n){p.useEffect(function(){return e.add(t),function(){e.remove()}},[t&&n])}},dv=function(){var e=uv();return function(t){return e(t.styles,t.dynamic),null}},fv={left:0,top:0,right:0,gap:0},pv=function(e){return parseInt(e||``,10)||0},mv=function(e){var t=window.getComputedStyle(document.body),n=t[e===`padding`?`paddingLeft`:`marginLeft`],r=t[e===`padding`?`paddingTop`:`marginTop`],i=t[e===`padding`?`paddingRight`:`marginRight`];return[pv(n),pv(r),pv(i)]},hv=function(e){if(e===void 0&&(e=`margin`),typeof window>`u`)return fv;var t=mv(e),n=document.documentElement.clientWidth,r=window.innerWidth;return{left:t[0],top:t[1],right:t[2],gap:Math.max(0,r-n+t[2]-t[0])}},gv=dv(),_v=`data-scroll-locked`,vv=function(e,t,n,r){var i=e.left,a=e.top,o=e.right,s=e.gap;return n===void 0&&(n=`margin`),`
  .${T0} {
   overflow: hidden ${r};
   padding-right: ${s}px ${r};
  }
  body[${_v}] {
    overflow: hidden ${r};
    overscroll-behavior: contain;
    ${[t&&`position: relative ${r};`,n===`margin`&&`
    padding-left: ${i}px;
    padding-top: ${a}px;
    padding-right: ${o}px;
    margin-left:0;
    margin-top:0;
    margin-right: ${s}px ${r};
    `,n===`padding`&&`padding-right: ${s}px ${r};`].filter(Boolean).join(``)}
  }
  
  .${C0} {
    right: ${s}px ${r};
  }
  
  .${w0} {
    margin-right: ${s}px ${r};
  }
  
  .${C0} .${C0} {
    right: 0 ${r};
  }
  
  .${w0} .${w0} {
    margin-right: 0 ${r};
  }
  
  body[${_v}] {
    ${E0}: ${s}px;
  }
`},yv=function(){var e=parseInt(document.body.getAttribute(`data-scroll-locked`)||`0`,10);return isFinite(e)?e:0},bv=function(){p.useEffect(function(){return document.body.setAttribute(_v,(yv()+1).toString()),function(){var e=yv()-1;e<=0?document.body.removeAttribute(_v):document.body.setAttribute(_v,e.toString())}},[])},xv=function(e){var t=e.noRelative,n=e.noImportant,r=e.gapMode,i=r===void 0?`margin`:r;bv();var a=p.useMemo(function(){return hv(i)},[i]);return p.createElement(gv,{styles:vv(a,!t,i,n?``:`!important`)})},Sv=!1;if(typeof window<`u`)try{var Cv=Object.defineProperty({},"passive",{get:function(){return Sv=!0,!0}});window.addEventListener(`test`,Cv,Cv),window.removeEventListener(`test`,Cv,Cv)}catch{Sv=!1}var wv=Sv?{passive:!1}:!1,Tv=function(e,t){if(!(e instanceof Element))return!1;var n=window.getComputedStyle(e);return n[t]!==`hidden`&&(n.overflowY!==n.overflowX||e.tagName===`TEXTAREA`||n[t]!==`visible`)},Ev=function(e,t){var n=t.ownerDocument,r=t;do{if(typeof ShadowRoot<`u`&&r instanceof ShadowRoot&&(r=r.host),ey(e,r)){var i=ty(e,r);if(i[1]>i[2])return!0}r=r.parentNode}while(r&&r!==n.body);return!1},ey=function(e,t){return e===`v`?function(e){return Tv(e,`overflowY`)}(t):function(e){return Tv(e,`overflowX`)}(t)},ty=function(e,t){return e===`v`?[t.scrollTop,t.scrollHeight,t.clientHeight]:[t.scrollLeft,t.scrollWidth,t.clientWidth]},ny=function(e,t,n,r,i){var a=function(e,t){return e===`h`&&t===`rtl`?-1:1}(e,window.getComputedStyle(t).direction),o=a*r,s=n.target,c=t.contains(s),l=!1,u=o>0,d=0,f=0;do{if(!s)break;var p=ty(e,s),m=p[0],h=p[1]-p[2]-a*m;(m||h)&&ey(e,s)&&(d+=h,f+=m);var g=s.parentNode;s=g&&g.nodeType===Node.DOCUMENT_FRAGMENT_NODE?g.host:g}while(!c&&s!==document.body||c&&(t.contains(s)||t===s));return(u&&(i&&Math.abs(d)<1||!i&&o>d)||!u&&(i&&Math.abs(f)<1||!i&&-o>f))&&(l=!0),l},ry=function(e){return`changedTouches`in e?[e.changedTouches[0].clientX,e.changedTouches[0].clientY]:[0,0]},iy=function(e){return[e.deltaX,e.deltaY]},ay=function(e){return e&&`current`in e?e.current:e},oy=function(e,t){return e[0]===t[0]&&e[1]===t[1]},sy=function(e){return`
  .block-interactivity-${e} {pointer-events: none;}
  .allow-interactivity-${e} {pointer-events: all;}
`},cy=0,ly=[],uy=function(e,t){return e.useMedium(t),iv}(av,function(e){var t=p.useRef([]),n=p.useRef([0,0]),r=p.useRef(),i=p.useState(cy++)[0],a=p.useState(dv)[0],o=p.useRef(e);p.useEffect(function(){o.current=e},[e]),p.useEffect(function(){if(e.inert){document.body.classList.add(`block-interactivity-${i}`);var t=function(e,t,n){for(var r=0,i=t.length,a;r<i;r++)(a||!(r in t))&&(a||=Array.prototype.slice.call(t,0,r),a[r]=t[r]);return e.concat(a||Array.prototype.slice.call(t))}([e.lockRef.current],(e.shards||[]).map(ay),!0).filter(Boolean);return t.forEach(function(e){return e.classList.add(`allow-interactivity-${i}`)}),function(){document.body.classList.remove(`block-interactivity-${i}`),t.forEach(function(e){return e.classList.remove(`allow-interactivity-${i}`)})}}},[e.inert,e.lockRef.current,e.shards]);var s=p.useCallback(function(e,t){if(`touches`in e&&e.touches.length===2||e.type===`wheel`&&e.ctrlKey)return!o.current.allowPinchZoom;var i=ry(e),a=n.current,s=`deltaX`in e?e.deltaX:a[0]-i[0],c=`deltaY`in e?e.deltaY:a[1]-i[1],l,u=e.target,d=Math.abs(s)>Math.abs(c)?`h`:`v`;if(`touches`in e&&d===`h`&&u.type===`range`)return!1;var f=window.getSelection(),p=f&&f.anchorNode;if(p&&(p===u||p.contains(u)))return!1;var m=Ev(d,u);if(!m)return!0;if(m?l=d:(l=d===`v`?`h`:`v`,m=Ev(d,u)),!m)return!1;if(!r.current&&`changedTouches`in e&&(s||c)&&(r.current=l),!l)return!0;var h=r.current||l;return ny(h,t,e,h===`h`?s:c,!0)},[]),c=p.useCallback(function(e){var n=e;if(ly.length&&ly[ly.length-1]===a){var r=`deltaY`in n?iy(n):ry(n),i=t.current.filter(function(e){return e.name===n.type&&(e.target===n.target||n.target===e.shadowParent)&&oy(e.delta,r)})[0];if(i&&i.should)n.cancelable&&n.preventDefault();else if(!i){var c=(o.current.shards||[]).map(ay).filter(Boolean).filter(function(e){return e.contains(n.target)});(c.length>0?s(n,c[0]):!o.current.noIsolation)&&n.cancelable&&n.preventDefault()}}},[]),l=p.useCallback(function(e,n,r,i){var a={name:e,delta:n,target:r,should:i,shadowParent:function(e){for(var t=null;e!==null;)e instanceof ShadowRoot&&(t=e.host,e=e.host),e=e.parentNode;return t}(r)};t.current.push(a),setTimeout(function(){t.current=t.current.filter(function(e){return e!==a})},1)},[]),u=p.useCallback(function(e){n.current=ry(e),r.current=void 0},[]),d=p.useCallback(function(t){l(t.type,iy(t),t.target,s(t,e.lockRef.current))},[]),f=p.useCallback(function(t){l(t.type,ry(t),t.target,s(t,e.lockRef.current))},[]);p.useEffect(function(){return ly.push(a),e.setCallbacks({onScrollCapture:d,onWheelCapture:d,onTouchMoveCapture:f}),document.addEventListener(`wheel`,c,wv),document.addEventListener(`touchmove`,c,wv),document.addEventListener(`touchstart`,u,wv),function(){ly=ly.filter(function(e){return e!==a}),document.removeEventListener(`wheel`,c,wv),document.removeEventListener(`touchmove`,c,wv),document.removeEventListener(`touchstart`,u,wv)}},[]);var m=e.removeScrollBar,h=e.inert;return p.createElement(p.Fragment,null,h?p.createElement(a,{styles:sy(i)}):null,m?p.createElement(xv,{noRelative:e.noRelative,gapMode:e.gapMode}):null)}),dy=p.forwardRef(function(e,t){return p.createElement(sv,x0({},e,{ref:t,sideCar:uy}))});dy.classNames=sv.classNames;var q=Object.defineProperty,J=(e,t)=>q(e,`name`,{value:t,configurable:!0}),Y=new WeakMap,X=new WeakMap,Z=0,fy=new Map,py=new Set([`link`,`meta`,`noscript`,`script`,`style`,`template`]),my=`[aria-live], [data-radix-aria-hidden-exclude]`,hy=`radix-aria-hidden-exclude-mount`,gy=`radix-aria-hidden-exclude-unmount`;J(function(e){c2(e,new Event(hy,{bubbles:!0,composed:!0}))},`notifyExcludedElementMounted`),J(function(e){c2(e,new Event(gy,{bubbles:!0,composed:!0}))},`notifyExcludedElementUnmounting`);var _y;function vy(){let e=J((e,t)=>Object.getOwnPropertyDescriptor(e,t).get,`getNativeGetter`);return{nodeType:e(Node.prototype,`nodeType`),parentNode:e(Node.prototype,`parentNode`),parentElement:e(Node.prototype,`parentElement`),isConnected:e(Node.prototype,`isConnected`),contains:Node.prototype.contains,localName:e(Element.prototype,`localName`),firstElementChild:e(Element.prototype,`firstElementChild`),nextElementSibling:e(Element.prototype,`nextElementSibling`),getAttribute:Element.prototype.getAttribute,setAttribute:Element.prototype.setAttribute,removeAttribute:Element.prototype.removeAttribute,querySelectorAll:Element.prototype.querySelectorAll,getElementsByTagName:Element.prototype.getElementsByTagName,addEventListener:EventTarget.prototype.addEventListener,removeEventListener:EventTarget.prototype.removeEventListener,dispatchEvent:EventTarget.prototype.dispatchEvent}}function yy(){return _y??=vy()}function by(e){return yy().nodeType.call(e)===Node.ELEMENT_NODE}function xy(e){return yy().parentNode.call(e)}function Sy(e){return yy().parentElement.call(e)}function Cy(e){return yy().isConnected.call(e)}function wy(e,t){return yy().contains.call(e,t)}function Ty(e){return yy().localName.call(e)}function Ey(e){return by(e)?yy().firstElementChild.call(e):e.firstElementChild}function e2(e){return yy().nextElementSibling.call(e)}function t2(e,t){return yy().getAttribute.call(e,t)}function n2(e,t,n){yy().setAttribute.call(e,t,n)}function r2(e,t){yy().removeAttribute.call(e,t)}function i2(e,t){return by(e)?yy().querySelectorAll.call(e,t):e.querySelectorAll(t)}function a2(e){let t=[],n=J(e=>{`assignedNodes`in e&&typeof e.assignedNodes==`function`&&e.assignedNodes().length>0&&t.push(e)},`addIfRendering`);by(e)&&Ty(e)===`slot`&&n(e);for(let t=Ey(e);t!==null;t=e2(t)){Ty(t)===`slot`&&n(t);for(let e of yy().getElementsByTagName.call(t,`slot`))n(e)}return t}function o2(e,t,n){yy().addEventListener.call(e,t,n)}function s2(e,t,n){yy().removeEventListener.call(e,t,n)}function c2(e,t){yy().dispatchEvent.call(e,t)}function l2(e){let t=xy(e);return t?yy().nodeType.call(t)===Node.DOCUMENT_FRAGMENT_NODE?t.host?t:null:l2(t):null}function u2(e){return l2(e)?.host??null}function d2(e){return e.composedPath()[0]??e.target}function f2(e){let t=xy(e);return t&&yy().nodeType.call(t)===Node.DOCUMENT_FRAGMENT_NODE?t.host??null:Sy(e)}function p2(e,t){let n=t;for(;n;){if(wy(e,n))return n;n=u2(n)}return null}function m2(e,t){let n=[],r=t;for(;r&&!wy(e,r);){let e=l2(r);if(!e)break;n.push(e),r=e.host}return n}function h2(e,t){let n=new Map;for(let r of t){let t=p2(e,r);t&&n.set(r,t)}return n}function g2(e,t,n,r){let i=h2(t,e),a=fy.get(n)??new WeakMap;fy.set(n,a);let o=new Set,s=new WeakSet,c=new Map(i);for(let e of i2(t,my))c.set(e,e);let l=new Set;for(let[e,n]of i)if(n!==e&&(s.add(n),!_(n)))for(let r of m2(t,e).reverse()){if(_(r.host))break;l.add(r),m(r,n)}let u=new Set,d=new Set,f=!1;p(t,c.values());for(let e of l)h(e);return Z++,o2(t,hy,x),o2(t,gy,S),Object.assign(J(()=>{f=!0,s2(t,hy,x),s2(t,gy,S);for(let e of o)y(e);--Z||(Y=new WeakMap,X=new WeakMap,fy.clear())},`undo`),{keep(e){return f||C(e),()=>w(e)}});function p(e,t){u=new Set,d=new Set(c.keys());for(let e of t)E(e);D(e),u.clear(),d.clear()}function m(e,t){s.add(e.host);for(let n of i2(e,my))c.has(n)||c.set(n,t)}function h(e){let t=a2(e);for(let n of c.keys()){let r=p2(e,n);r&&t.push(r)}p(e,t)}function g(e,t){return e!==null&&wy(e,t)&&a2(t).length>0}function _(e){for(let t of c.keys())if(wy(t,e))return!0;return!1}function v(e){let t=t2(e,r),i=r===`inert`?t!==null:t!==null&&t!==`false`,s=(Y.get(e)||0)+1,c=(a.get(e)||0)+1;Y.set(e,s),a.set(e,c),o.add(e),s===1&&i&&X.set(e,!0),c===1&&n2(e,n,`true`),i||n2(e,r,`true`)}function y(e){let t=Y.get(e)-1,i=a.get(e)-1;Y.set(e,t),a.set(e,i),o.delete(e),t||(X.has(e)||r2(e,r),X.delete(e)),i||r2(e,n)}function b(e){for(let[t,n]of c)if(wy(e,t)||n!==t&&(wy(e,n)||p2(e,t)!==null))return!0;return!1}function x(e){C(d2(e))}function S(e){w(d2(e))}function C(e){if(c.has(e))return;let n=p2(t,e);if(!n)return;let r=null,i=!1,a=e;for(;a;){if(o.has(a)){r=a;break}s.has(a)&&(i=!0),a=T(a)}if(!r&&!i||(c.set(e,n),n!==e&&s.add(n),!r))return;if(y(r),wy(r,e)){let t=l2(r)!==null;p(r,[e,...t?a2(r):[]]);return}let l=p2(r,e),u=m2(r,e);for(let e of u)m(e,n);if(l){let e=l2(r)!==null;p(r,[l,...e?a2(r):[]])}for(let e of u)h(e)}function w(e){let n=c.get(e);if(!n)return;let r=[],i=T(e);for(;i;)r.push(i),i=T(i);let a=n===e?[]:m2(t,e);queueMicrotask(()=>{if(f||Cy(e))return;c.delete(e);for(let[e,t]of c)t!==e&&!Cy(e)&&c.delete(e);let t=null;for(let e of r){if(!Cy(e))continue;if(b(e)||_(e))break;let n=l2(e);s.has(e)&&!g(n,e)&&(t=e)}if(!t)return;let n=a.filter(e=>p2(t,e.host)!==null);for(let e of o)(wy(t,e)||n.some(t=>wy(t,e)))&&y(e);v(t)})}function T(e){return xy(e)===t?null:f2(e)}function E(e){e&&!u.has(e)&&(u.add(e),E(xy(e)))}function D(e){if(e&&!d.has(e)){s.add(e);for(let t=Ey(e);t!==null;t=e2(t))if(!py.has(Ty(t))){if(u.has(t))D(t);else try{v(t)}catch{}}}}}function _2(e,t,n=`data-aria-hidden`){return g2(e,t,n,`aria-hidden`)}function v2(e,t,n=`data-inert-ed`){return g2(e,t,n,`inert`)}function y2(){return typeof HTMLElement<`u`&&HTMLElement.prototype.hasOwnProperty(`inert`)}J(vy,`getNativeDomMembers`),J(yy,`getNativeDom`),J(by,`isElement`),J(xy,`getParentNode`),J(Sy,`getParentElement`),J(Cy,`isConnected`),J(wy,`contains`),J(Ty,`getLocalName`),J(Ey,`getFirstElementChild`),J(e2,`getNextElementSibling`),J(t2,`getAttribute`),J(n2,`setAttribute`),J(r2,`removeAttribute`),J(i2,`querySelectorAll`),J(a2,`getRenderingSlots`),J(o2,`addEventListener`),J(s2,`removeEventListener`),J(c2,`dispatchEvent`),J(l2,`getContainingShadowRoot`),J(u2,`unwrapHost`),J(d2,`getEventTarget`),J(f2,`getComposedParentElement`),J(p2,`getCorrectedTarget`),J(m2,`getShadowRootsBetween`),J(h2,`correctTargets`),J(g2,`applyAttributeToOthers`),J(_2,`hideOthers`),J(v2,`inertOthers`),J(y2,`supportsInert`),J(function(e,t,n=`data-suppressed`){return(y2()?v2:_2)(e,t,n)},`suppressOthers`);var b2=Object.defineProperty,x2=(e,t)=>b2(e,`name`,{value:t,configurable:!0}),S2=!1;function C2(){let[e,t]=f.useState(S2);return f.useEffect(()=>{S2||(S2=!0,t(!0))},[]),e}x2(C2,`useIsHydrated`);var w2=f.useSyncExternalStore;function T2(){return()=>{}}function E2(){return w2(T2,()=>!0,()=>!1)}x2(T2,`subscribe`),x2(E2,`useIsHydratedModern`);var e4=typeof w2==`function`?E2:C2,t4=Object.defineProperty;function n4(e){let[t,n]=f.useState(void 0);return hm(()=>{if(e){let t=e.offsetWidth,r=e.offsetHeight;n(e=>e&&e.width===t&&e.height===r?e:{width:t,height:r});let i=t,a=r,o=0,s=new ResizeObserver(t=>{if(!Array.isArray(t)||!t.length)return;let r=t[0];window.cancelAnimationFrame(o),o=window.requestAnimationFrame(()=>{let t,o;if(`borderBoxSize`in r){let e=r.borderBoxSize,n=Array.isArray(e)?e[0]:e;t=n.inlineSize,o=n.blockSize}else t=e.offsetWidth,o=e.offsetHeight;(t!==i||o!==a)&&(i=t,a=o,n({width:t,height:o}))})});return s.observe(e,{box:`border-box`}),()=>{window.cancelAnimationFrame(o),s.unobserve(e)}}n(void 0)},[e]),t}((e,t)=>t4(e,`name`,{value:t,configurable:!0}))(n4,`useSize`);var r4=[`top`,`right`,`bottom`,`left`],i4=Math.min,a4=Math.max,o4=Math.round,s4=Math.floor,c4=e=>({x:e,y:e}),l4={left:`right`,right:`left`,bottom:`top`,top:`bottom`};function u4(e,t,n){return a4(e,i4(t,n))}function d4(e,t){return typeof e==`function`?e(t):e}function f4(e){return e.split(`-`)[0]}function p4(e){return e.split(`-`)[1]}function m4(e){return e===`x`?`y`:`x`}function h4(e){return e===`y`?`height`:`width`}function g4(e){let t=e[0];return t===`t`||t===`b`?`y`:`x`}function _4(e){return m4(g4(e))}function v4(e){return e.includes(`start`)?e.replace(`start`,`end`):e.replace(`end`,`start`)}function y4(e){let t=f4(e);return l4[t]+e.slice(t.length)}function b4(e){return typeof e==`number`?{top:e,right:e,bottom:e,left:e}:{top:e.top??0,right:e.right??0,bottom:e.bottom??0,left:e.left??0}}function x4(e){let{x:t,y:n,width:r,height:i}=e;return{width:r,height:i,top:n,left:t,right:t+r,bottom:n+i,x:t,y:n}}function S4(e,t,n){let{reference:r,floating:i}=e,a=g4(t),o=_4(t),s=h4(a),c=h4(o),l=f4(t),u=p4(t),d=r[c]/2-i[c]/2;return{[a]:l===`top`||l===`left`?r[a]-i[s]:r[a]+r[s],[o]:r[o]+r[c]/2-i[c]/2+(u?d*(u===`end`?1:-1)*(n&&a===`y`?-1:1):0)}}async function C4(e,t){t===void 0&&(t={});let{x:n,y:r,platform:i,rects:a,elements:o,strategy:s}=e,{boundary:c=`clippingAncestors`,rootBoundary:l=`viewport`,elementContext:u=`floating`,altBoundary:d=!1,padding:f=0}=d4(t,e),p=b4(f),m=o[d?u===`floating`?`reference`:`floating`:u],h=x4(await i.getClippingRect({element:await(i.isElement==null?void 0:i.isElement(m))??!0?m:m.contextElement||await(i.getDocumentElement==null?void 0:i.getDocumentElement(o.floating)),boundary:c,rootBoundary:l,strategy:s})),g=u===`floating`?{x:n,y:r,width:a.floating.width,height:a.floating.height}:a.reference,_=await(i.getOffsetParent==null?void 0:i.getOffsetParent(o.floating)),v=x4(i.convertOffsetParentRelativeRectToViewportRelativeRect?await i.convertOffsetParentRelativeRectToViewportRelativeRect({elements:o,rect:g,offsetParent:_,strategy:s}):g),y=g.width?v.width/g.width:0,b=g.height?v.height/g.height:0,x=await(i.isElement==null?void 0:i.isElement(_))&&await(i.getScale==null?void 0:i.getScale(_))||{x:y||b||1,y:b||y||1};return{top:(h.top-v.top+p.top)/x.y,bottom:(v.bottom-h.bottom+p.bottom)/x.y,left:(h.left-v.left+p.left)/x.x,right:(v.right-h.right+p.right)/x.x}}var w4=50,T4=async(e,t,n)=>{let{placement:r=`bottom`,strategy:i=`absolute`,middleware:a=[],platform:o}=n,s=o.detectOverflow?o:{...o,detectOverflow:C4},c=await(o.isRTL==null?void 0:o.isRTL(t)),l=await o.getElementRects({reference:e,floating:t,strategy:i}),{x:u,y:d}=S4(l,r,c),f=r,p=0,m={};for(let n=0;n<a.length;n++){let h=a[n];if(!h)continue;let{name:g,fn:_}=h,{x:v,y,data:b,reset:x}=await _({x:u,y:d,initialPlacement:r,placement:f,strategy:i,middlewareData:m,rects:l,platform:s,elements:{reference:e,floating:t}});u=v??u,d=y??d,m[g]={...m[g],...b},x&&p<w4&&(p++,typeof x==`object`&&(x.placement&&(f=x.placement),x.rects&&(l=x.rects===!0?await o.getElementRects({reference:e,floating:t,strategy:i}):x.rects),{x:u,y:d}=S4(l,f,c)),n=-1)}return{x:u,y:d,placement:f,strategy:i,middlewareData:m}},E4=e=>({name:`arrow`,options:e,async fn(t){let{placement:n,rects:r,platform:i,elements:a,middlewareData:o}=t,{element:s,padding:c=0}=d4(e,t)||{};if(s==null)return{};let l=b4(c),u=_4(n),d=h4(u),f=await i.getDimensions(s),p=u===`y`,m=p?`top`:`left`,h=p?`bottom`:`right`,g=p?`clientHeight`:`clientWidth`,_=r.reference[d]+r.reference[u]-t[u]-r.floating[d],v=t[u]-r.reference[u],y=await(i.getOffsetParent==null?void 0:i.getOffsetParent(s)),b=y?y[g]:0;b&&await(i.isElement==null?void 0:i.isElement(y))||(b=a.floating[g]||r.floating[d]);let x=_/2-v/2,S=b/2-f[d]/2-1,C=i4(l[m],S),w=i4(l[h],S),T=b-f[d]-w,E=b/2-f[d]/2+x,D=u4(C,E,T),ee=!o.arrow&&p4(n)!=null&&E!==D&&r.reference[d]/2-(E<C?C:w)-f[d]/2<0,O=ee?E<C?E-C:E-T:0;return{[u]:t[u]+O,data:{[u]:D,centerOffset:E-D-O,...ee&&{alignmentOffset:O}},reset:ee}}}),e3=function(e){return e===void 0&&(e={}),{name:`flip`,options:e,async fn(t){var n,r,i;let{placement:a,middlewareData:o,rects:s,initialPlacement:c,platform:l,elements:u}=t,{mainAxis:d=!0,crossAxis:f=!0,fallbackPlacements:p,fallbackStrategy:m=`bestFit`,fallbackAxisSideDirection:h=`none`,flipAlignment:g=!0,..._}=d4(e,t);if((i=o.arrow)!=null&&i.alignmentOffset)return{};let v=f4(a),y=g4(c),b=f4(c)===c,x=await(l.isRTL==null?void 0:l.isRTL(u.floating)),S=p||(b||!g?[y4(c)]:(n=c,r=y4(n),[v4(n),r,v4(r)])),C=h!==`none`;!p&&C&&S.push(...function(e,t,n,r){let i=p4(e),a=function(e,t,n){return g4(e)===`y`?t===!!n?[`right`,`left`]:[`left`,`right`]:t?[`top`,`bottom`]:[`bottom`,`top`]}(e,n===`start`,r);return i&&(a=a.map(e=>e+`-`+i),t&&(a=a.concat(a.map(v4)))),a}(c,g,h,x));let w=[c,...S],T=await l.detectOverflow(t,_),E=[],D=o.flip?.overflows||[];if(d&&E.push(T[v]),f){let e=function(e,t,n){n===void 0&&(n=!1);let r=p4(e),i=_4(e),a=h4(i),o=i===`x`?r===(n?`end`:`start`)?`right`:`left`:r===`start`?`bottom`:`top`;return t.reference[a]>t.floating[a]&&(o=y4(o)),[o,y4(o)]}(a,s,x);E.push(T[e[0]],T[e[1]])}if(D=[...D,{placement:a,overflows:E}],!E.every(e=>e<=0)){let e=(o.flip?.index||0)+1,t=w[e];if(t&&(f!==`alignment`||y===g4(t)||D.every(e=>g4(e.placement)!==y||e.overflows[0]>0)))return{data:{index:e,overflows:D},reset:{placement:t}};let n=D.filter(e=>e.overflows[0]<=0).sort((e,t)=>e.overflows[1]-t.overflows[1])[0]?.placement;if(n||(m===`bestFit`?n=D.filter(e=>{let t=g4(e.placement);return!C||t===y||t===`y`}).map(e=>[e.placement,e.overflows.reduce((e,t)=>e+(t>0?t:0),0)]).sort((e,t)=>e[1]-t[1])[0]?.[0]:m===`initialPlacement`&&(n=c)),a!==n)return{reset:{placement:n}}}return{}}}},t3=function(e){return e===void 0&&(e={}),{name:`hide`,options:e,async fn(t){let{rects:n,platform:r}=t,{strategy:i=`referenceHidden`,...a}=d4(e,t),o=i===`escaped`,s=function(e,t){return{top:e.top-t.height,right:e.right-t.width,bottom:e.bottom-t.height,left:e.left-t.width}}(await r.detectOverflow(t,{...a,...o?{altBoundary:!0}:{elementContext:`reference`}}),o?n.floating:n.reference);return{data:{[i+`Offsets`]:s,[i]:function(e){return r4.some(t=>e[t]>=0)}(s)}}}}},n3=new Set([`left`,`top`]);async function r3(e,t){let{placement:n,platform:r,elements:i}=e,a=await(r.isRTL==null?void 0:r.isRTL(i.floating)),o=f4(n),s=p4(n),c=g4(n)===`y`,l=n3.has(o)?-1:1,u=a&&c?-1:1,d=d4(t,e),f,p=0,m;return typeof d==`number`?f=d:(f=d.mainAxis||0,p=d.crossAxis||0,m=d.alignmentAxis),s&&typeof m==`number`&&(p=s===`end`?m*-1:m),c?{x:p*u,y:f*l}:{x:f*l,y:p*u}}var i3=function(e){return e===void 0&&(e=0),{name:`offset`,options:e,async fn(t){var n;let{x:r,y:i,placement:a,middlewareData:o}=t,s=await r3(t,e);return a===o.offset?.placement&&(n=o.arrow)!=null&&n.alignmentOffset?{}:{x:r+s.x,y:i+s.y,data:{...s,placement:a}}}}},a3=function(e){return e===void 0&&(e={}),{name:`shift`,options:e,async fn(t){let{x:n,y:r,placement:i,platform:a}=t,{mainAxis:o=!0,crossAxis:s=!1,limiter:c={fn:e=>{let{x:t,y:n}=e;return{x:t,y:n}}},...l}=d4(e,t),u=await a.detectOverflow(t,l),d=g4(i),f=m4(d),p=t[f],m=t[d],h=(e,t)=>u4(t+u[e===`y`?`top`:`left`],t,t-u[e===`y`?`bottom`:`right`]);o&&(p=h(f,p)),s&&(m=h(d,m));let g=c.fn({...t,[f]:p,[d]:m});return{...g,data:{x:g.x-n,y:g.y-r,enabled:{[f]:o,[d]:s}}}}}},o3=function(e){return e===void 0&&(e={}),{options:e,fn(t){let{placement:n,rects:r,middlewareData:i}=t,{offset:a=0,mainAxis:o=!0,crossAxis:s=!0}=d4(e,t),c=g4(n),l=m4(c),u=t[l],d=t[c],f=d4(a,t),{mainAxis:p=0,crossAxis:m=0}=typeof f==`number`?{mainAxis:f}:f;if(o){let e=l===`y`?`height`:`width`,t=r.reference[l]-r.floating[e]+p,n=r.reference[l]+r.reference[e]-p;u<t?u=t:u>n&&(u=n)}if(s){let e=l===`y`?`width`:`height`,t=n3.has(f4(n)),a=i.offset?.[c]||0,o=r.reference[c]-r.floating[e]+(t?a:m),s=r.reference[c]+r.reference[e]+(t?-m:a);d<o?d=o:d>s&&(d=s)}return{[l]:u,[c]:d}}}},s3=function(e){return e===void 0&&(e={}),{name:`size`,options:e,async fn(t){let{placement:n,rects:r,platform:i,elements:a}=t,{apply:o=()=>{},...s}=d4(e,t),c=await i.detectOverflow(t,s),l=f4(n),u=p4(n),d=g4(n)===`y`,{width:f,height:p}=r.floating,m,h;d?(m=l,h=u===(await(i.isRTL==null?void 0:i.isRTL(a.floating))?`start`:`end`)?`left`:`right`):(h=l,m=u===`end`?`top`:`bottom`);let g=p-c.top-c.bottom,_=f-c.left-c.right,v=i4(p-c[m],g),y=i4(f-c[h],_),b=t.middlewareData.shift,x=!b,S=v,C=y;b!=null&&b.enabled.x&&(C=_),b!=null&&b.enabled.y&&(S=g),x&&!u&&(d?C=f-2*a4(c.left,c.right):S=p-2*a4(c.top,c.bottom)),await o({...t,availableWidth:C,availableHeight:S});let w=await i.getDimensions(a.floating);return f!==w.width||p!==w.height?{reset:{rects:!0}}:{}}}};function c3(){return typeof window<`u`}function l3(e){return f3(e)?(e.nodeName||``).toLowerCase():`#document`}function u3(e){var t;return(e==null||(t=e.ownerDocument)==null?void 0:t.defaultView)||window}function d3(e){return((f3(e)?e.ownerDocument:e.document)||window.document)?.documentElement}function f3(e){return c3()?e instanceof Node||e instanceof u3(e).Node:!1}function p3(e){return c3()?e instanceof Element||e instanceof u3(e).Element:!1}function m3(e){return c3()?e instanceof HTMLElement||e instanceof u3(e).HTMLElement:!1}function h3(e){return!c3()||typeof ShadowRoot>`u`?!1:e instanceof ShadowRoot||e instanceof u3(e).ShadowRoot}function g3(e){let{overflow:t,overflowX:n,overflowY:r,display:i}=E3(e);return/auto|scroll|overlay|hidden|clip/.test(t+r+n)&&i!==`inline`&&i!==`contents`}function _3(e){return/^(table|td|th)$/.test(l3(e))}var v3=[`:popover-open`,`:modal`];function y3(e){if(typeof e.matches!=`function`)return!1;for(let t=0;t<v3.length;)try{if(e.matches(v3[t]))return!0;t++}catch{v3.splice(t,1)}return!1}var b3=/transform|translate|scale|rotate|perspective|filter/,x3=/paint|layout|strict|content/,Q=e=>!!e&&e!==`none`,S3;function C3(e){let t=p3(e)?E3(e):e;return Q(t.transform)||Q(t.translate)||Q(t.scale)||Q(t.rotate)||Q(t.perspective)||!w3()&&(Q(t.backdropFilter)||Q(t.filter))||b3.test(t.willChange||``)||x3.test(t.contain||``)}function w3(){return S3??=typeof CSS<`u`&&CSS.supports&&CSS.supports(`-webkit-backdrop-filter`,`none`)}function T3(e){return/^(html|body|#document)$/.test(l3(e))}function E3(e){return u3(e).getComputedStyle(e)}function e6(e){return p3(e)?{scrollLeft:e.scrollLeft,scrollTop:e.scrollTop}:{scrollLeft:e.scrollX,scrollTop:e.scrollY}}function t6(e){if(l3(e)===`html`)return e;let t=e.assignedSlot||e.parentNode||h3(e)&&e.host||d3(e);return h3(t)?t.host:t}function n6(e){let t=t6(e);return T3(t)?(e.ownerDocument||e).body||d3(e):m3(t)&&g3(t)?t:n6(t)}function r6(e,t,n){t===void 0&&(t=[]),n===void 0&&(n=!0);let r=n6(e),i=r===e.ownerDocument?.body||r===d3(e),a=u3(r);if(i){let e=i6(a);return t.concat(a,a.visualViewport||[],r&&g3(r)?r:[],e&&n?r6(e):[])}return t.concat(r,r6(r,[],n))}function i6(e){return e.parent&&Object.getPrototypeOf(e.parent)?e.frameElement:null}function a6(e){let t=E3(e),n=parseFloat(t.width)||0,r=parseFloat(t.height)||0,i=m3(e),a=i?e.offsetWidth:n,o=i?e.offsetHeight:r,s=o4(n)!==a||o4(r)!==o;return s&&(n=a,r=o),{width:n,height:r,$:s}}function o6(e){return p3(e)?e:e.contextElement}function s6(e){let t=o6(e);if(!m3(t))return c4(1);let n=t.getBoundingClientRect(),{width:r,height:i,$:a}=a6(t),o=(a?o4(n.width):n.width)/r,s=(a?o4(n.height):n.height)/i;return{x:o&&Number.isFinite(o)?o:1,y:s&&Number.isFinite(s)?s:1}}var $=c4(0);function c6(e){let t=u3(e);return!w3()||!t.visualViewport?$:{x:t.visualViewport.offsetLeft,y:t.visualViewport.offsetTop}}function l6(e,t,n,r){t===void 0&&(t=!1),n===void 0&&(n=!1);let i=e.getBoundingClientRect(),a=o6(e),o=t&&(!r||p3(r))?s6(r||e):c4(1),s=function(e,t,n){return t===void 0&&(t=!1),!!n&&t&&n===u3(e)}(a,n,r)?c6(a):c4(0),c=(i.left+s.x)/o.x,l=(i.top+s.y)/o.y,u=i.width/o.x,d=i.height/o.y;if(a&&r){let e=u3(a),t=p3(r)?u3(r):r,n=e,i=i6(n);for(;i&&t!==n;){let e=s6(i),t=i.getBoundingClientRect(),r=E3(i),a=t.left+(i.clientLeft+parseFloat(r.paddingLeft))*e.x,o=t.top+(i.clientTop+parseFloat(r.paddingTop))*e.y;c*=e.x,l*=e.y,u*=e.x,d*=e.y,c+=a,l+=o,n=u3(i),i=i6(n)}}return x4({width:u,height:d,x:c,y:l})}function u6(e){return e.currentCSSZoom||1}function d6(e,t){return t===void 0&&(t=e.getBoundingClientRect()),t.left+e.scrollLeft}function f6(e,t){let n=e.getBoundingClientRect();return{x:n.left+t.scrollLeft-d6(e,n),y:n.top+t.scrollTop}}function p6(e,t,n){let r;if(t===`viewport`||t===`layoutViewport`)r=function(e,t,n){n===void 0&&(n=`viewport`);let r=n===`layoutViewport`,i=u3(e),a=d3(e),o=i.visualViewport,s=a.clientWidth,c=a.clientHeight,l=0,u=0;if(o){let e=!w3()||t===`fixed`;r?e||(l=-o.offsetLeft,u=-o.offsetTop):(s=o.width,c=o.height,e&&(l=o.offsetLeft,u=o.offsetTop))}let d=d6(a,a.getBoundingClientRect()),f=i.document.compatMode===`BackCompat`?s-a.clientWidth:a.clientWidth-a.offsetWidth*u6(a);if(d<=0&&f>0&&f/u6(a.ownerDocument.body||a)<=25){let e=E3(a).scrollbarGutter;e&&e!==`auto`&&(s-=f)}return{width:s,height:c,x:l,y:u}}(e,n,t);else if(t===`document`)r=function(e){let t=e6(e),n=e.ownerDocument.body||e,r=a4(e.scrollWidth,e.clientWidth,n.scrollWidth,n.clientWidth),i=a4(e.scrollHeight,e.clientHeight,n.scrollHeight,n.clientHeight),a=-t.scrollLeft+d6(e),o=-t.scrollTop;return E3(n).direction===`rtl`&&(a+=a4(e.clientWidth,n.clientWidth)-r),{width:r,height:i,x:a,y:o}}(d3(e));else if(p3(t))r=function(e,t){let n=l6(e,!0,t===`fixed`),r=n.top+e.clientTop,i=n.left+e.clientLeft,a=s6(e);return{width:e.clientWidth*a.x,height:e.clientHeight*a.y,x:i*a.x,y:r*a.y}}(t,n);else{let n=c6(e);r={x:t.x-n.x,y:t.y-n.y,width:t.width,height:t.height}}return x4(r)}function m6(e){return E3(e).position===`static`}function h6(e,t){if(!m3(e)||E3(e).position===`fixed`)return null;if(t)return t(e);let n=e.offsetParent;return d3(e)===n&&(n=n.ownerDocument.body),n}function g6(e,t){let n=u3(e);if(y3(e))return n;if(!m3(e)){let t=t6(e);for(;t&&!T3(t);){if(p3(t)&&!m6(t))return t;t=t6(t)}return n}let r=h6(e,t);for(;r&&_3(r)&&m6(r);)r=h6(r,t);return r&&T3(r)&&m6(r)&&!C3(r)?n:r||function(e){let t=t6(e);for(;m3(t)&&!T3(t);){if(C3(t))return t;if(y3(t))return null;t=t6(t)}return null}(e)||n}var _6={convertOffsetParentRelativeRectToViewportRelativeRect:function(e){let{elements:t,rect:n,offsetParent:r,strategy:i}=e,a=i===`fixed`,o=d3(r);if(r===o)return n;let s={scrollLeft:0,scrollTop:0},c=c4(1),l=0,u=0,d=m3(r);if((d||!a)&&((l3(r)!==`body`||g3(o))&&(s=e6(r)),d)){let e=l6(r);c=s6(r),l=e.x+r.clientLeft*c.x,u=e.y+r.clientTop*c.y}let f=!d&&!a?f6(o,s):c4(0);return!p3(r)&&t&&(c=c4(u6(t.floating))),{width:n.width*c.x,height:n.height*c.y,x:n.x*c.x-s.scrollLeft*(d?c.x:1)+l+f.x,y:n.y*c.y-s.scrollTop*(d?c.y:1)+u+f.y}},getDocumentElement:d3,getClippingRect:function(e){let{element:t,boundary:n,rootBoundary:r,strategy:i}=e,a=[...n===`clippingAncestors`?y3(t)?[]:function(e,t){let n=t.get(e);if(n)return n;let r=r6(e,[],!1).filter(e=>p3(e)&&!T3(e)),i=null,a=E3(e).position===`fixed`,o=a?t6(e):e;for(;p3(o)&&!T3(o);){let e=E3(o),t=C3(o),n=i?i.position:a?`fixed`:``;if(!t&&(n===`fixed`||n===`absolute`&&e.position===`static`)?r=r.filter(e=>e!==o):i=e,y3(o)){let e=r6(o,[],!1);r=r.filter(t=>!e.includes(t));break}o=t6(o)}return t.set(e,r),r}(t,this._c):[].concat(n),r],o=p6(t,a[0],i),s=o.top,c=o.right,l=o.bottom,u=o.left;for(let e=1;e<a.length;e++){let n=p6(t,a[e],i);s=a4(n.top,s),c=i4(n.right,c),l=i4(n.bottom,l),u=a4(n.left,u)}return{width:c-u,height:l-s,x:u,y:s}},getOffsetParent:g6,getElementRects:async function(e){let t=this.getOffsetParent||g6,n=await(0,this.getDimensions)(e.floating);return{reference:function(e,t,n,r){let i=m3(t),a=d3(t),o=n===`fixed`,s=l6(e,!0,o,t),c={scrollLeft:0,scrollTop:0},l=0,u=0;if((i||!o)&&((l3(t)!==`body`||g3(a))&&(c=e6(t)),i)){let e=l6(t,!0,o,t);l=e.x+t.clientLeft,u=e.y+t.clientTop}i||(l=d6(a));let d=!i&&!o?f6(a,c):c4(0),f=p3(t)?1:u6(r);return{x:(s.left+c.scrollLeft-l-d.x)/f,y:(s.top+c.scrollTop-u-d.y)/f,width:s.width/f,height:s.height/f}}(e.reference,await t(e.floating),e.strategy,e.floating),floating:{x:0,y:0,width:n.width,height:n.height}}},getClientRects:function(e){return e.getClientRects?Array.from(e.getClientRects()):[]},getDimensions:function(e){let{width:t,height:n}=a6(e);return{width:t,height:n}},getScale:s6,isElement:p3,isRTL:function(e){return E3(e).direction===`rtl`}};function v6(e,t){return e.x===t.x&&e.y===t.y&&e.width===t.width&&e.height===t.height}var y6=E4,b6=(e,t,n)=>{let r=new Map,i=n??{},a={..._6,...i.platform,_c:r};return T4(e,t,{...i,platform:a})},x6=typeof document<`u`?f.useLayoutEffect:function(){};function S6(e,t){if(e===t)return!0;if(typeof e!=typeof t)return!1;if(typeof e==`function`&&e.toString()===t.toString())return!0;let n,r,i;if(e&&t&&typeof e==`object`){if(Array.isArray(e)){if((n=e.length)!==t.length)return!1;for(r=n;r--!==0;)if(!S6(e[r],t[r]))return!1;return!0}if(i=Object.keys(e),(n=i.length)!==Object.keys(t).length)return!1;for(r=n;r--!==0;)if(!{}.hasOwnProperty.call(t,i[r]))return!1;for(r=n;r--!==0;){let n=i[r];if(!(n===`_owner`&&e.$$typeof)&&!S6(e[n],t[n]))return!1}return!0}return e!==e&&t!==t}function C6(e){return typeof window>`u`?1:(e.ownerDocument.defaultView||window).devicePixelRatio||1}function w6(e,t){let n=C6(e);return Math.round(t*n)/n}var T6={...f}.useInsertionEffect||(e=>e());function E6(e){let t=f.useRef(e);return T6(()=>{t.current=e}),t}var eb=e=>({name:`arrow`,options:e,fn(t){let{element:n,padding:r}=typeof e==`function`?e(t):e,i=n&&function(e){return{}.hasOwnProperty.call(e,`current`)}(n)?n.current:n;return i?y6({element:i,padding:r}).fn(t):{}}}),tb=e=>(t,n)=>({...e(t),options:[t,n]}),nb=tb(i3),rb=tb(a3),ib=tb(o3),ab=tb(e3),ob=tb(s3),sb=tb(t3),cb=tb(eb),lb=Object.defineProperty,ub=(e,t)=>lb(e,`name`,{value:t,configurable:!0}),db={Partial:`partial`,Always:`always`},fb={Flip:`flip`,Shift:`shift`},pb={Optimized:`optimized`,Always:`always`},mb=`Popper`,[hb,gb]=fm(mb),[_b,vb]=hb(mb),yb=ub(e=>{let{__scopePopper:t,children:n}=e,r=f.useRef(null),[i]=f.useState(()=>new Set),[a,o]=f.useState(void 0),s=f.useCallback(e=>{r.current=e;for(let t of i)t(e)},[i]),c=f.useCallback(e=>(i.add(e),()=>{i.delete(e)}),[i]);return v.jsx(_b,{scope:t,anchorRef:r,onAnchorChange:s,subscribeToAnchorChange:c,placementState:a,setPlacementState:o,children:n})},`Popper`),bb=`PopperAnchor`,xb=f.forwardRef(ub(function(e,t){let{__scopePopper:n,virtualRef:r,...i}=e,a=vb(bb,n),o=f.useRef(null),s=a.onAnchorChange,c=sp(t,f.useCallback(e=>{o.current=e,e&&s(e)},[s]));f.useEffect(()=>{let e=r?.current||o.current;a.anchorRef.current!==e&&s(e)});let l=a.placementState&&t8(a.placementState),u=l?.[0],d=l?.[1];return r?null:v.jsx(am.div,{"data-radix-popper-side":u,"data-radix-popper-align":d,...i,ref:c})},`PopperAnchor`)),Sb=`PopperContent`,[Cb,wb]=hb(Sb),Tb=f.forwardRef(ub(function(e,t){let{__scopePopper:n,side:r=`bottom`,sideOffset:i=0,align:a=`center`,alignOffset:o=0,arrowPadding:s=0,avoidCollisions:c=!0,collisionBoundary:l=[],collisionPadding:u=0,collisionStrategy:d=fb.Flip,sticky:p=db.Partial,hideWhenDetached:m=!1,updatePositionStrategy:h=pb.Optimized,onPlaced:g,..._}=e,y=vb(Sb,n),[b,x]=f.useState(null),{anchorRef:S,subscribeToAnchorChange:C}=y;hm(()=>(x(S.current),C(x)),[S,C]);let[w,T]=f.useState(null),E=sp(t,T),[D,ee]=f.useState(null),O=n4(D),te=O?.width??0,ne=O?.height??0,k=r+(a===`center`?``:`-`+a),re=typeof u==`number`?u:{top:0,right:0,bottom:0,left:0,...u},ie=Array.isArray(l)?l:[l],ae=ie.length>0,oe={padding:re,boundary:ie.filter(Eb),altBoundary:ae},{refs:se,floatingStyles:ce,placement:le,isPositioned:ue,middlewareData:de,update:fe}=function(e){e===void 0&&(e={});let{placement:t=`bottom`,strategy:n=`absolute`,middleware:r=[],platform:i,elements:{reference:a,floating:o}={},transform:s=!0,whileElementsMounted:c,open:l}=e,[u,d]=f.useState({x:0,y:0,strategy:n,placement:t,middlewareData:{},isPositioned:!1}),[p,m]=f.useState(r);S6(p,r)||m(r);let[h,g]=f.useState(null),[_,v]=f.useState(null),y=f.useCallback(e=>{e!==C.current&&(C.current=e,g(e))},[]),b=f.useCallback(e=>{e!==w.current&&(w.current=e,v(e))},[]),x=a||h,S=o||_,C=f.useRef(null),w=f.useRef(null),T=f.useRef(u),E=c!=null,D=E6(c),ee=E6({placement:t,strategy:n,middleware:p,...i&&{platform:i},open:l}),O=f.useCallback(()=>{C.current&&w.current&&b6(C.current,w.current,ee.current).then(e=>{let t={...e,isPositioned:ee.current.open!==!1};te.current&&!S6(T.current,t)&&(T.current=t,rm.flushSync(()=>{d(t)}))})},[ee]);x6(()=>{l===!1&&T.current.isPositioned&&(T.current.isPositioned=!1,d(e=>({...e,isPositioned:!1})))},[l]);let te=f.useRef(!1);x6(()=>(te.current=!0,()=>{te.current=!1}),[]);let ne=f.useRef(!1);x6(()=>{if(x&&(C.current=x),S&&(w.current=S),x&&S){if(ne.current=!0,D.current)return D.current(x,S,O);O()}},[x,S,O,D,E]),x6(()=>{x&&S&&!ne.current&&O(),ne.current=!1},[x,S,O,E,t,n,p]);let k=f.useMemo(()=>({reference:C,floating:w,setReference:y,setFloating:b}),[y,b]),re=f.useMemo(()=>({reference:x,floating:S}),[x,S]),ie=f.useMemo(()=>{let e={position:n,left:0,top:0};if(!re.floating)return e;let t=w6(re.floating,u.x),r=w6(re.floating,u.y);return s?{...e,transform:`translate(`+t+`px, `+r+`px)`,...C6(re.floating)>=1.5&&{willChange:`transform`}}:{position:n,left:t,top:r}},[n,s,re.floating,u.x,u.y]);return f.useMemo(()=>({...u,update:O,refs:k,elements:re,floatingStyles:ie}),[u,O,k,re,ie])}({strategy:`fixed`,placement:k,whileElementsMounted:ub((...e)=>function(e,t,n,r){r===void 0&&(r={});let{ancestorScroll:i=!0,ancestorResize:a=!0,elementResize:o=typeof ResizeObserver==`function`,layoutShift:s=typeof IntersectionObserver==`function`,animationFrame:c=!1}=r,l=o6(e),u=i||a?[...l?r6(l):[],...t?r6(t):[]]:[];u.forEach(e=>{i&&e.addEventListener(`scroll`,n),a&&e.addEventListener(`resize`,n)});let d=l&&s?function(e,t,n){let r=null,i,a=d3(e);function o(){var e;clearTimeout(i),(e=r)==null||e.disconnect(),r=null}function s(n,c){n===void 0&&(n=!1),c===void 0&&(c=1),o();let l=e.getBoundingClientRect(),{left:u,top:d,width:f,height:p}=l;if(n||t(),!f||!p)return;let m=s4(d),h=s4(a.clientWidth-(u+f)),g=s4(a.clientHeight-(d+p)),_=s4(u),v={rootMargin:-m+`px `+-h+`px `+-g+`px `+-_+`px`,threshold:u4(0,c,1)||1},y=!0;function b(t){let n=t[0].intersectionRatio;if(!v6(l,e.getBoundingClientRect()))return s();if(n!==c){if(!y)return s();n?s(!1,n):i=setTimeout(()=>{s(!1,1e-7)},1e3)}y=!1}try{r=new IntersectionObserver(b,{...v,root:a.ownerDocument})}catch{r=new IntersectionObserver(b,v)}r.observe(e)}let c=u3(e),l=()=>s(n);return c.addEventListener(`resize`,l),s(!0),()=>{c.removeEventListener(`resize`,l),o()}}(l,n,a):null,f=-1,p=null,m=-1,h=-1,g=!1;o&&(p=new ResizeObserver(e=>{let r=!1,i=!1;e.forEach(e=>{let{target:n,contentRect:a}=e;if(n!==t){r=!0,i=!0;return}g&&(g=!1,r=!0);let{width:o,height:s}=a;(o!==m||s!==h)&&(r=!0),m=o,h=s}),r&&(p&&t&&(p.unobserve(t),cancelAnimationFrame(f),f=requestAnimationFrame(()=>{var e;(e=p)==null||e.observe(t)}),g=i),n())}),l&&!c&&p.observe(l),t&&p.observe(t));let _,v=null,y=!1;function b(){let t=l6(e);v&&!v6(v,t)&&n(),v=t,y||(_=requestAnimationFrame(b))}return c&&b(),n(),()=>{var e;u.forEach(e=>{i&&e.removeEventListener(`scroll`,n),a&&e.removeEventListener(`resize`,n)}),d?.(),(e=p)==null||e.disconnect(),p=null,c&&(y=!0,cancelAnimationFrame(_))}}(...e,{animationFrame:h===pb.Always}),`whileElementsMounted`),elements:{reference:b},middleware:[nb({mainAxis:i+ne,alignmentAxis:o}),c&&rb({mainAxis:!0,crossAxis:d===fb.Shift,...p===db.Partial?{limiter:ib()}:{},...oe}),c&&d===fb.Flip&&ab({...oe}),ob({...oe,apply:ub(({elements:e,rects:t,availableWidth:n,availableHeight:r})=>{let{width:i,height:a}=t.reference,o=e.floating.style;o.setProperty(`--radix-popper-available-width`,`${n}px`),o.setProperty(`--radix-popper-available-height`,`${r}px`),o.setProperty(`--radix-popper-anchor-width`,`${i}px`),o.setProperty(`--radix-popper-anchor-height`,`${a}px`)},`apply`)}),D&&cb({element:D,padding:s}),e8({arrowWidth:te,arrowHeight:ne}),m&&sb(ae?{strategy:`referenceHidden`,...oe}:{strategy:`referenceHidden`,padding:oe.padding,altBoundary:oe.altBoundary})]}),pe=y.setPlacementState;hm(()=>(pe(le),()=>{pe(void 0)}),[le,pe]);let me=f.useRef(e.dir);hm(()=>{me.current!==e.dir&&(me.current=e.dir,fe())},[e.dir,fe]);let[he,ge]=t8(le),A=o_(g);hm(()=>{ue&&A?.()},[ue,A]);let j=de.arrow?.x,_e=de.arrow?.y,ve=de.arrow?.centerOffset!==0,[ye,be]=f.useState();return hm(()=>{w&&be(ah(w).getComputedStyle(w).zIndex)},[w]),v.jsx(`div`,{ref:se.setFloating,"data-radix-popper-content-wrapper":``,style:{...ce,transform:ue?ce.transform:`translate(0, -200%)`,minWidth:`max-content`,zIndex:ye,"--radix-popper-transform-origin":[de.transformOrigin?.x,de.transformOrigin?.y].join(` `),...de.hide?.referenceHidden&&{visibility:`hidden`,pointerEvents:`none`}},dir:e.dir,children:v.jsx(Cb,{scope:n,placedSide:he,placedAlign:ge,onArrowChange:ee,arrowX:j,arrowY:_e,shouldHideArrow:ve,children:v.jsx(am.div,{"data-side":he,"data-align":ge,..._,ref:E,style:{..._.style,animation:ue?_.style?.animation:`none`}})})})},`PopperContent`));function Eb(e){return e!==null}ub(Eb,`isNotNull`);var e8=ub(e=>({name:`transformOrigin`,options:e,async fn(t){let{placement:n,rects:r,middlewareData:i,elements:a,platform:o}=t,s=i.arrow?.centerOffset!==0,c=s?0:e.arrowWidth,l=s?0:e.arrowHeight,[u,d]=t8(n),f=u===`top`||u===`bottom`,p=(await o.isRTL?.(a.floating)&&f?{start:`100%`,center:`50%`,end:`0%`}:{start:`0%`,center:`50%`,end:`100%`})[d],m=i.arrow?0:i.shift?.[f?`x`:`y`]??0,h=m?`calc(${p} - ${m}px)`:p,g=(i.arrow?.x??0)+c/2,_=(i.arrow?.y??0)+l/2,v=``,y=``;return u===`bottom`?(v=s?h:`${g}px`,y=`${-l}px`):u===`top`?(v=s?h:`${g}px`,y=`${r.floating.height+l}px`):u===`right`?(v=`${-l}px`,y=s?h:`${_}px`):u===`left`&&(v=`${r.floating.width+l}px`,y=s?h:`${_}px`),{data:{x:v,y}}}}),`transformOrigin`);function t8(e){let[t,n=`center`]=e.split(`-`);return[t,n]}ub(t8,`getSideAndAlignFromPlacement`);var n8=Object.defineProperty,r8=(e,t)=>n8(e,`name`,{value:t,configurable:!0}),i8=f.use?f.useEffect:hm,a8=`rovingFocusGroup.onEntryFocus`,o8={bubbles:!1,cancelable:!0},s8=`RovingFocusGroup`,[c8,l8,u8]=vm(s8),[d8,f8]=fm(s8,[u8]),p8={Vertical:`vertical`,Horizontal:`horizontal`},m8={LTR:`ltr`,RTL:`rtl`},[h8,g8]=d8(s8),_8=f.forwardRef(r8(function(e,t){return v.jsx(c8.Provider,{scope:e.__scopeRovingFocusGroup,children:v.jsx(c8.Slot,{scope:e.__scopeRovingFocusGroup,children:v.jsx(v8,{...e,ref:t})})})},`RovingFocusGroup`)),v8=f.forwardRef(r8(function(e,t){let{__scopeRovingFocusGroup:n,orientation:r,loop:i=!1,dir:a,currentTabStopId:o,defaultCurrentTabStopId:s,onCurrentTabStopIdChange:c,onEntryFocus:l,preventScrollOnEntryFocus:u=!1,...d}=e,p=f.useRef(null),m=sp(t,p),h=r_(a),[g,_]=tg({prop:o,defaultProp:s??null,onChange:c,caller:s8}),[y,b]=f.useState(!1),x=o_(l),S=l8(n),C=f.useRef(!1),w=f.useRef(!1),T=f.useRef(null),E=f.useRef(new Set),D=f.useRef(0),ee=f.useRef(i);hm(()=>{ee.current=i},[i]);let O=e4(),[te,ne]=f.useState(O),k=f.useRef(te),re=f.useRef(0),ie=f.useRef(!1),ae=f.useRef(!1),oe=f.useCallback(()=>{let e=re.current>0;k.current!==e&&(k.current=e,ne(e))},[]),se=f.useCallback(e=>{re.current+=e,ie.current&&oe()},[oe]);hm(()=>(ie.current=!0,ae.current&&oe(),()=>{ie.current=!1}),[oe]),i8(()=>{ae.current=!0,oe()},[oe]);let ce=f.useCallback(()=>{for(let e of E.current)clearTimeout(e);E.current.clear()},[]);f.useEffect(()=>ce,[ce]);let le=f.useCallback((e,t)=>{let n=D.current,r=null;if(t===`prev`||t===`next`){let n=w8(S());r=T8(n,t,e,ee.current)??(t===`prev`?[...n].reverse():n)}let i=setTimeout(()=>{E.current.delete(i);let a=w8(S()),o=[];switch(t){case`first`:o=a;break;case`last`:o=[...a].reverse();break;case`prev`:case`next`:{let i=D.current===n?null:lh(p.current??e),s=(i?T8(a,t,i,ee.current):null)??T8(a,t,e,ee.current);if(s!==null)o=s;else{let e=new Set(a);o=(r??[]).filter(t=>e.has(t))}}}E8(o,!1,e=>(T.current={target:e,intent:t},()=>{T.current=null}))&&(D.current+=1)});E.current.add(i)},[S]),ue=f.useCallback(e=>{let t=T.current;if(t&&t.target===e)return T.current=null,t.intent},[]);return f.useEffect(()=>{let e=p.current;if(e)return e.addEventListener(a8,x),()=>e.removeEventListener(a8,x)},[x]),f.useEffect(()=>{let e=p.current;if(e){let t=ah(e),n=r8(()=>{lh(e)!==e&&(w.current=!1)},`handleWindowFocus`);return t.addEventListener(`focus`,n),()=>t.removeEventListener(`focus`,n)}},[]),v.jsx(h8,{scope:n,orientation:r,dir:h,loop:i,currentTabStopId:g,onItemFocus:f.useCallback(e=>_(e),[_]),onItemShiftTab:f.useCallback(()=>{ce(),rm.flushSync(()=>b(!0))},[ce]),onFocusableItemAdd:f.useCallback(()=>se(1),[se]),onFocusableItemRemove:f.useCallback(()=>se(-1),[se]),scheduleFocusMove:le,consumeFocusIntent:ue,children:v.jsx(am.div,{tabIndex:y||!te?-1:0,"data-orientation":r,...d,ref:m,style:{outline:`none`,...e.style},onMouseDownCapture:rh(e.onMouseDownCapture,()=>{C.current=!0}),onMouseDown:rh(e.onMouseDown,e=>{e.defaultPrevented?C.current=!1:e.button===0&&ce()},{checkForDefaultPrevented:!1}),onFocus:rh(e.onFocus,e=>{let t=!C.current,n=w.current&&e.relatedTarget===null;if(e.target===e.currentTarget&&t&&!y&&!n){let t=new CustomEvent(a8,o8);if(e.currentTarget.dispatchEvent(t),!t.defaultPrevented){let e=S().filter(e=>e.focusable);E8([e.find(e=>e.active),e.find(e=>e.id===g),...e].filter(Boolean).map(e=>e.ref.current),u)}}C.current=!1,w.current=!1}),onBlur:rh(e.onBlur,e=>{e.currentTarget.contains(e.relatedTarget)||(C.current=!1),w.current=e.target===e.currentTarget&&lh(e.currentTarget)===e.currentTarget,b(!1)})})})},`RovingFocusGroupImpl`)),y8=`RovingFocusGroupItem`,b8=f.forwardRef(r8(function(e,t){let{__scopeRovingFocusGroup:n,focusable:r=!0,active:i=!1,tabStopId:a,onRovingFocus:o,children:s,...c}=e,l=Eg(),u=a||l,d=g8(y8,n),p=d.currentTabStopId===u,{onFocusableItemAdd:m,onFocusableItemRemove:h,currentTabStopId:g}=d,_=e4();return hm(()=>{if(_&&r)return m(),()=>h()},[_,r,m,h]),f.useEffect(()=>{if(!_&&r)return m(),()=>h()},[_,r,m,h]),v.jsx(c8.ItemSlot,{scope:n,id:u,focusable:r,active:i,children:v.jsx(am.span,{tabIndex:p?0:-1,"data-orientation":d.orientation,...c,ref:t,onMouseDown:rh(e.onMouseDown,e=>{r?d.onItemFocus(u):e.preventDefault()}),onFocus:rh(e.onFocus,e=>{if(d.onItemFocus(u),e.target===e.currentTarget){let t=d.consumeFocusIntent(e.currentTarget);t!==void 0&&o?.(t)}}),onKeyDown:rh(e.onKeyDown,e=>{if(e.key===`Tab`&&e.shiftKey){d.onItemShiftTab();return}if(e.target!==e.currentTarget)return;let t=C8(e,d.orientation,d.dir);if(t!==void 0){if(e.metaKey||e.ctrlKey||e.altKey||e.shiftKey)return;e.preventDefault(),d.scheduleFocusMove(e.currentTarget,t)}}),children:typeof s==`function`?s({isCurrentTabStop:p,hasTabStop:g!=null}):s})})},`RovingFocusGroupItem`)),x8={ArrowLeft:`prev`,ArrowUp:`prev`,ArrowRight:`next`,ArrowDown:`next`,PageUp:`first`,Home:`first`,PageDown:`last`,End:`last`};function S8(e,t){return t===m8.RTL?e===`ArrowLeft`?`ArrowRight`:e===`ArrowRight`?`ArrowLeft`:e:e}function C8(e,t,n){let r=S8(e.key,n);if(!(t===p8.Vertical&&[`ArrowLeft`,`ArrowRight`].includes(r))&&!(t===p8.Horizontal&&[`ArrowUp`,`ArrowDown`].includes(r)))return x8[r]}function w8(e){return e.filter(e=>e.focusable).map(e=>e.ref.current).filter(e=>e!==null)}function T8(e,t,n,r){let i=t===`prev`?[...e].reverse():e,a=i.indexOf(n);return a===-1?null:r?u1(i,a+1):i.slice(a+1)}function E8(e,t=!1,n){for(let r of e){let e=lh(r);if(r===e)return!1;let i=n?.(r);try{r.focus({preventScroll:t})}finally{i?.()}if(lh(r)!==e)return!0}return!1}r8(S8,`getDirectionAwareKey`),r8(C8,`getFocusIntent`),r8(w8,`getFocusableNodes`),r8(T8,`getDirectionalCandidates`),r8(E8,`focusFirst`);var ex=Object.defineProperty,tx=(e,t)=>ex(e,`name`,{value:t,configurable:!0}),nx=`Popover`,[rx,ix]=fm(nx,[gb]),ax=gb(),[ox,sx]=rx(nx),cx=tx(e=>{let{__scopePopover:t,children:n,open:r,defaultOpen:i,onOpenChange:a,modal:o=!1}=e,s=ax(t),c=f.useRef(null),l=f.useRef(null),u=f.useRef(null),d=f.useRef(null),p=f.useRef(null),m=f.useRef(()=>{}),[h,g]=f.useState(!1),[_,y]=f.useState(!1),[b,x]=f.useState(void 0),[S,C]=f.useState(()=>new Set),[w,T]=tg({prop:r,defaultProp:i??!1,onChange:a,caller:nx});return v.jsx(yb,{...s,children:v.jsx(ox,{scope:t,contentId:Eg(),titleId:b,setTitleId:x,descriptionIds:S,setDescriptionIds:C,triggerRef:c,contentRef:l,focusProxyRef:u,beforeGuardRef:d,afterGuardRef:p,open:w,onOpenChange:T,onOpenToggle:f.useCallback(()=>T(e=>!e),[T]),hasCustomAnchor:h,onCustomAnchorAdd:f.useCallback(()=>g(!0),[]),onCustomAnchorRemove:f.useCallback(()=>g(!1),[]),hasFocusProxy:_,onFocusProxyAdd:f.useCallback(()=>y(!0),[]),onFocusProxyRemove:f.useCallback(()=>y(!1),[]),onContentTabOrderRemove:f.useCallback(()=>{let e=l.current;if(e){m.current();let t=[d.current,p.current].filter(e=>e!==null);m.current=Sx([...wx(e,{includeUncheckedRadios:!0}),...t])}},[]),onContentTabOrderRestore:f.useCallback(()=>{m.current(),m.current=()=>{}},[]),modal:o,children:n})})},`Popover`),lx=`PopoverTrigger`,ux=f.forwardRef(tx(function(e,t){let{__scopePopover:n,...r}=e,i=sx(lx,n),a=ax(n),o=sp(t,i.triggerRef),s=v1(),c=v.jsx(am.button,{type:`button`,"aria-haspopup":`dialog`,"aria-expanded":i.open,"aria-controls":i.open?i.contentId:void 0,"data-state":xx(i.open),...r,ref:o,onClick:rh(e.onClick,i.onOpenToggle),onKeyDown:rh(e.onKeyDown,e=>{if(e.key!==`Tab`||!e.shiftKey||e.altKey||e.ctrlKey||e.metaKey||!i.open||!i.hasFocusProxy||!s)return;let t=wx(s).filter(e=>!e.hasAttribute(`data-radix-popover-focus-sentinel`));Sh(t,s)===e.currentTarget&&(e.preventDefault(),t5(t,`backward`))})});return v.jsxs(v.Fragment,{children:[i.hasCustomAnchor?c:v.jsx(xb,{asChild:!0,...a,children:c}),i.open&&i.hasFocusProxy&&v.jsx(C_,{asChild:!0,children:v.jsx(lm,{"aria-hidden":!0,tabIndex:0,"data-radix-popover-focus-sentinel":`trigger`,ref:i.focusProxyRef,onFocus:e=>{let t=i.contentRef.current,n=e.relatedTarget;if(!t||t.contains(n))return;let r=n===i.triggerRef.current;i.onContentTabOrderRestore(),t5(wx(t),r?`forward`:`backward`)||t.focus()}})})]})},`PopoverTrigger`)),dx=`PopoverPortal`,[fx,px]=rx(dx,{forceMount:void 0}),mx=tx(e=>{let{__scopePopover:t,forceMount:n,children:r,container:i}=e,a=sx(dx,t);return v.jsx(fx,{scope:t,forceMount:n,children:v.jsx(sg,{present:n||a.open,children:v.jsx(s0,{asChild:!0,container:i,children:r})})})},`PopoverPortal`),hx=`PopoverContent`,gx=f.forwardRef(tx(function(e,t){let n=px(hx,e.__scopePopover),{forceMount:r=n.forceMount,...i}=e,a=sx(hx,e.__scopePopover);return v.jsx(sg,{present:r||a.open,children:a.modal?v.jsx(vx,{...i,ref:t}):v.jsx(yx,{...i,ref:t})})},`PopoverContent`)),_x=Sp(`PopoverContent.RemoveScroll`),vx=f.forwardRef(tx(function(e,t){let n=sx(hx,e.__scopePopover),r=f.useRef(null),[i,a]=f.useState(null),o=sp(t,r,a),s=f.useRef(!1);y0(i?oh(i):null);let{nodes:c,registry:l}=x1(),u=u0();return f.useEffect(()=>{let e=r.current;if(e){let t=oh(e),n=[...u.elements].filter(e=>oh(e)===t),r=_2(new Set([e,...n]),t.body),i=u.subscribe(e=>{if(oh(e)===t)return r.keep(e)});return()=>{i(),r()}}},[u]),v.jsx(l0,{registry:u,children:v.jsx(dy,{as:_x,allowPinchZoom:!0,shards:f.useMemo(()=>[r,...c.map(e=>({current:e}))],[r,c]),children:v.jsx(bx,{...e,ref:o,branchNodes:c,branchRegistry:l,trapFocus:n.open,disableOutsidePointerEvents:!0,onCloseAutoFocus:rh(e.onCloseAutoFocus,e=>{e.preventDefault(),s.current||n.triggerRef.current?.focus()}),onPointerDownOutside:rh(e.onPointerDownOutside,e=>{let t=e.detail.originalEvent,n=t.button===0&&t.ctrlKey===!0,r=t.button===2||n;s.current=r},{checkForDefaultPrevented:!1}),onFocusOutside:rh(e.onFocusOutside,e=>e.preventDefault(),{checkForDefaultPrevented:!1})})})})},`PopoverContentModal`)),yx=f.forwardRef(tx(function(e,t){let n=sx(hx,e.__scopePopover),r=f.useRef(!1),i=f.useRef(!1);f.useEffect(()=>{n.open&&(r.current=!1,i.current=!1)},[n.open]);let a=e.loopFocus===!1&&n.open,o=v1(),s=f.useRef(0),{onFocusProxyAdd:c,onFocusProxyRemove:l,onContentTabOrderRemove:u,onContentTabOrderRestore:d}=n;function p(e){return e===n.focusProxyRef.current||e===n.beforeGuardRef.current||e===n.afterGuardRef.current||gh(e)&&!!n.contentRef.current?.contains(e)}return f.useEffect(()=>{if(a)return c(),()=>l()},[a,c,l]),f.useEffect(()=>{if(a&&n.open)return()=>{window.clearTimeout(s.current),d()}},[a,n.open,d]),tx(p,`isTabOrderNode`),v.jsxs(v.Fragment,{children:[a&&n.open&&v.jsx(C_,{asChild:!0,children:v.jsx(lm,{"aria-hidden":!0,tabIndex:0,"data-radix-popover-focus-sentinel":`before`,ref:n.beforeGuardRef,onFocus:e=>{Cx(e.currentTarget)&&(n.triggerRef.current?.focus(),u())}})}),v.jsx(bx,{...e,ref:t,trapFocus:!1,disableOutsidePointerEvents:!1,onOpenAutoFocus:rh(e.onOpenAutoFocus,e=>{let t=e.currentTarget,n=!t.contains(lh(t));a&&e.defaultPrevented&&n&&u()},{checkForDefaultPrevented:!1}),onFocusCapture:rh(e.onFocusCapture,()=>{a&&(window.clearTimeout(s.current),d())}),onBlurCapture:rh(e.onBlurCapture,e=>{if(!a||p(e.relatedTarget))return;if(e.relatedTarget){u();return}let t=e.currentTarget;window.clearTimeout(s.current),s.current=window.setTimeout(()=>{t.contains(lh(t))||u()},0)}),onKeyDown:rh(e.onKeyDown,e=>{let t=n.contentRef.current,r=n.focusProxyRef.current;if(e.key!==`Tab`||e.shiftKey||e.ctrlKey||e.metaKey||!a||!t||!r)return;let i=e.target,s=wx(t).reverse().find(Ch)===i;if(!s&&vh(i)){let e=wx(t,{position:i});s=e.includes(i)&&!fh(e,i).some(Ch)}if(!s||uh(i))return;let c=n5(r,t,o,{wrap:!1}).find(e=>Ch(e)&&!e.closest(`[inert]`));c&&uh(c)&&!c.contentDocument&&(r.focus(),u())}),onCloseAutoFocus:t=>{e.onCloseAutoFocus?.(t),t.defaultPrevented||(r.current||n.triggerRef.current?.focus(),t.preventDefault()),r.current=!1,i.current=!1},onInteractOutside:t=>{e.onInteractOutside?.(t);let o=t.target,s=n.triggerRef.current?.contains(o),c=a&&s&&t.detail.originalEvent.type===`focusin`,l=s&&t.detail.originalEvent.type===`pointerdown`;t.defaultPrevented||c||l||(r.current=!0,t.detail.originalEvent.type===`pointerdown`&&(i.current=!0)),a&&t.detail.originalEvent.type===`focusin`&&u(),s&&t.preventDefault(),t.detail.originalEvent.type===`focusin`&&i.current&&t.preventDefault()}}),a&&n.open&&v.jsx(C_,{asChild:!0,children:v.jsx(lm,{"aria-hidden":!0,tabIndex:0,"data-radix-popover-focus-sentinel":`after`,ref:n.afterGuardRef,onFocus:e=>{let t=n.contentRef.current,r=n.focusProxyRef.current??n.triggerRef.current;t&&r&&Cx(e.currentTarget)&&(t5(n5(r,t,o),`forward`)||e.currentTarget.blur(),u())}})})]})},`PopoverContentNonModal`)),bx=f.forwardRef(tx(function(e,t){let{__scopePopover:n,trapFocus:r,loopFocus:i=!0,onOpenAutoFocus:a,onCloseAutoFocus:o,disableOutsidePointerEvents:s,onEscapeKeyDown:c,onPointerDownOutside:l,onFocusOutside:u,onInteractOutside:d,"aria-describedby":p,branchNodes:m,branchRegistry:h,...g}=e,_=sx(hx,n),y=ax(n),[b,x]=f.useState(null),S=sp(t,x,_.contentRef);return S1(b),v.jsx(b1,{registry:h,children:v.jsx(_1,{asChild:!0,loop:r||i,trapped:r,branches:m,onMountAutoFocus:a,onUnmountAutoFocus:o,children:v.jsx(y_,{asChild:!0,disableEscapeKeyDown:!_.open,disableOutsidePointerEvents:s,onInteractOutside:_.open?d:void 0,onEscapeKeyDown:c,onPointerDownOutside:_.open?l:void 0,onFocusOutside:_.open?u:void 0,onDismiss:_.open?()=>_.onOpenChange(!1):void 0,deferPointerDownOutside:!0,children:v.jsx(Tb,{"data-state":xx(_.open),role:`dialog`,id:_.contentId,"aria-labelledby":_.titleId,"aria-describedby":_.descriptionIds.size>0?lp(p,..._.descriptionIds):p,...y,...g,ref:S,style:{...g.style,"--radix-popover-content-transform-origin":`var(--radix-popper-transform-origin)`,"--radix-popover-content-available-width":`var(--radix-popper-available-width)`,"--radix-popover-content-available-height":`var(--radix-popper-available-height)`,"--radix-popover-trigger-width":`var(--radix-popper-anchor-width)`,"--radix-popover-trigger-height":`var(--radix-popper-anchor-height)`}})})})})},`PopoverContentImpl`));function xx(e){return e?`open`:`closed`}function Sx(e){let t=new Map(e.map(e=>[e,e.getAttribute(`tabindex`)]));for(let t of e)t.setAttribute(`tabindex`,`-1`);return()=>{for(let[e,n]of t)n===null?e.removeAttribute(`tabindex`):e.setAttribute(`tabindex`,n)}}function Cx(e){return e.tabIndex>=0}function wx(e,{position:t,skippedElements:n=[],includeUncheckedRadios:r=!1}={}){let i=[],a=ph();function o(e){for(let s of Tx(e))(bh(s)&&(r||!a(s))||s===t)&&i.push(s),(!s.shadowRoot||Number(s.getAttribute(`tabindex`))>=0)&&!n.includes(s)&&o(s)}return tx(o,`addCandidatesInside`),o(e),i}function Tx(e){if(`assignedElements`in e){let t=e.assignedElements();if(t.length>0)return t}return Array.from((`shadowRoot`in e&&e.shadowRoot||e).children)}function Ex(e){let t=e.getRootNode();return`host`in t?t.host:null}function e5(e,t){let n=t;for(;n&&!e.contains(n);)n=Ex(n);return n!==null}function t5(e,t){return(t===`forward`?e:[...e].reverse()).some(e=>{if(!Ch(e))return!1;let n=lh(e);if(e.focus(),lh(e)===n)return!1;let r=uh(e)?e.contentDocument?.body:null;return r&&t5(wx(r),t),!0})}function n5(e,t,n,{wrap:r=!0}={}){let i=[],a=[t],o=e;for(;;){let s=Ex(o),c=n?.contains(o)?n:null,l=s?o.getRootNode():oh(e).body,u=wx(c??l,{position:o,skippedElements:a});if(i.push(...u.slice(u.indexOf(o)+1)),c){r&&i.push(...wx(c,{skippedElements:[t]}));break}if(!s)break;o=s,a.push(s)}return i.filter(n=>{let r=n.getAttribute(`data-radix-popover-focus-sentinel`);if(r===null)return n!==t;let i=n.previousElementSibling;return r===`after`&&!!i&&e5(i,e)})}tx(xx,`getState`),tx(Sx,`removeFromTabOrder`),tx(Cx,`isInTabOrder`),tx(wx,`getTabbableCandidates`),tx(Tx,`getRenderedChildren`),tx(Ex,`getShadowHost`),tx(e5,`containsNode`),tx(t5,`focusCandidates`),tx(n5,`getCandidatesAfter`);var r5=Object.defineProperty,i5=(e,t)=>r5(e,`name`,{value:t,configurable:!0}),a5={Automatic:`automatic`,Manual:`manual`},o5=`Tabs`,[s5,c5]=fm(o5,[f8]),l5=f8(),[u5,d5]=s5(o5),f5=f.forwardRef(i5(function(e,t){let{__scopeTabs:n,value:r,onValueChange:i,defaultValue:a,orientation:o=`horizontal`,dir:s,activationMode:c=a5.Automatic,...l}=e,u=r_(s),[d,f]=tg({prop:r,onChange:i,defaultProp:a??``,caller:o5});return v.jsx(u5,{scope:n,baseId:Eg(),value:d,onValueChange:f,orientation:o,dir:u,activationMode:c,children:v.jsx(am.div,{dir:u,"data-orientation":o,...l,ref:t})})},`Tabs`)),p5=`TabsList`,m5=f.forwardRef(i5(function(e,t){let{__scopeTabs:n,loop:r=!0,...i}=e,a=d5(p5,n),o=l5(n);return v.jsx(_8,{asChild:!0,...o,orientation:a.orientation,dir:a.dir,loop:r,children:v.jsx(am.div,{role:`tablist`,"aria-orientation":a.orientation,...i,ref:t})})},`TabsList`)),h5=`TabsTrigger`,g5=f.forwardRef(i5(function(e,t){let{__scopeTabs:n,value:r,disabled:i=!1,...a}=e,o=d5(h5,n),s=l5(n),c=y5(o.baseId,r),l=b5(o.baseId,r),u=r===o.value,d=f.useRef(!1);return v.jsx(b8,{asChild:!0,...s,focusable:!i,active:u,onRovingFocus:e=>{if(!(u||i||o.activationMode===a5.Manual))switch(e){case`prev`:case`next`:case`first`:case`last`:o.onValueChange(r)}},children:v.jsx(am.button,{type:`button`,role:`tab`,"aria-selected":u,"aria-controls":l,"data-state":u?`active`:`inactive`,"data-disabled":i?``:void 0,disabled:i,id:c,...a,ref:t,onMouseDown:rh(e.onMouseDown,e=>{!i&&e.button===0&&e.ctrlKey===!1?(e.currentTarget.focus({focusVisible:!1}),o.onValueChange(r)):e.preventDefault()}),onBlur:rh(e.onBlur,()=>{d.current=!1},{checkForDefaultPrevented:!1}),onClick:rh(e.onClick,e=>{d.current?d.current=!1:!i&&!u&&e.detail===0&&e.button===0&&!e.ctrlKey&&gh(e.target)&&e.currentTarget.contains(e.target)&&(e.currentTarget.focus({focusVisible:!1}),o.onValueChange(r))}),onKeyDown:rh(e.onKeyDown,e=>{i||e.target!==e.currentTarget||[` `,`Enter`].includes(e.key)&&(d.current=!0,o.onValueChange(r))}),onKeyUp:rh(e.onKeyUp,e=>{e.target===e.currentTarget&&[` `,`Enter`].includes(e.key)&&setTimeout(()=>{d.current=!1})},{checkForDefaultPrevented:!1})})})},`TabsTrigger`)),_5=`TabsContent`,v5=f.forwardRef(i5(function(e,t){let{__scopeTabs:n,value:r,forceMount:i,children:a,...o}=e,s=d5(_5,n),c=y5(s.baseId,r),l=b5(s.baseId,r),u=r===s.value,d=f.useRef(u);return f.useEffect(()=>{let e=requestAnimationFrame(()=>d.current=!1);return()=>{cancelAnimationFrame(e),d.current=!0}},[]),v.jsx(sg,{present:i||u,children:({present:n})=>v.jsx(am.div,{"data-state":u?`active`:`inactive`,"data-orientation":s.orientation,role:`tabpanel`,"aria-labelledby":c,hidden:!n,id:l,tabIndex:0,...o,ref:t,style:{...e.style,animationDuration:d.current?`0s`:void 0},children:n&&a})})},`TabsContent`));function y5(e,t){return`${e}-trigger-${t}`}function b5(e,t){return`${e}-content-${t}`}i5(y5,`makeTriggerId`),i5(b5,`makeContentId`);var x5={signIn:{en:`Sign in`,ja:`ログイン`,zh:`登录`},signOut:{en:`Sign out`,ja:`ログアウト`,zh:`退出登录`},needsSignIn:{en:`Sign in to see this page.`,ja:`このページを見るにはログインしてください。`,zh:`请登录后查看此页面。`},useToken:{en:`Use a token instead`,ja:`代わりにトークンを使う`,zh:`改用令牌`},account:{en:`Account`,ja:`アカウント`,zh:`账号`},roles:{en:`Roles`,ja:`ロール`,zh:`角色`},noRole:{en:`You are signed in, but have no role here. Ask the people who run headwater for one, then sign in again.`,ja:`ログインしていますが、ロールがありません。headwater の管理者に付与を依頼し、もう一度ログインしてください。`,zh:`您已登录，但还没有角色。请向 headwater 的管理员申请，然后重新登录。`},signOutFailed:{en:`You are still signed in: the server did not respond.`,ja:`サーバーが応答しないため、ログアウトできませんでした。`,zh:`服务器没有响应，您仍处于登录状态。`}},S5=e=>x5[e][ro];function C5(){let{data:e,isPending:t}=en({queryKey:[`account`],queryFn:To,staleTime:5e3});return{account:e,loading:t}}function w5({url:e}){return v.jsx(`button`,{className:`sign-in`,onClick:()=>function(e){yo.set(``),location.assign(`${e}?next=${encodeURIComponent(location.search+location.hash)}`)}(e),children:S5(`signIn`)})}function T5(){let{mutate:e,isPending:t,isError:n}=tn({mutationFn:ns,networkMode:`always`});return v.jsxs(v.Fragment,{children:[v.jsx(`button`,{onClick:()=>e(),disabled:t,children:S5(`signOut`)}),n&&v.jsx(`p`,{role:`alert`,children:S5(`signOutFailed`)})]})}function E5(){let{account:e}=C5();return e?.name?v.jsxs(cx,{children:[v.jsx(ux,{"aria-label":S5(`account`),title:e.name,children:v.jsx(sr,{size:16,"aria-hidden":`true`})}),v.jsx(mx,{children:v.jsxs(gx,{className:`popover account`,align:`end`,sideOffset:8,"aria-label":S5(`account`),children:[v.jsx(`b`,{children:e.name}),v.jsx(`p`,{className:`quiet`,children:e.roles.length>0?`${S5(`roles`)}: ${e.roles.join(`, `)}`:S5(`noRole`)}),v.jsx(T5,{})]})})]}):e?.signIn&&e.roles.length>0?v.jsx(w5,{url:e.signIn}):null}function e7({children:e,done:t}){let[n,r]=f.useState(``);return v.jsxs(`form`,{className:`empty`,onSubmit:e=>{e.preventDefault(),function(e){yo.set(e),xd.resetQueries()}(n),t?.()},children:[e,v.jsxs(`label`,{children:[F(`token`),` `,v.jsx(`input`,{type:`password`,autoFocus:!0,value:n,onChange:e=>r(e.target.value)})]}),v.jsx(`button`,{children:F(`signIn`)})]})}function t7(){let{account:e,loading:t}=C5(),[n,r]=f.useState(!1);return t?null:e?.signIn?n?v.jsx(e7,{done:()=>r(!1)}):v.jsxs(`div`,{className:`empty`,children:[v.jsx(`p`,{children:S5(`needsSignIn`)}),v.jsx(w5,{url:e.signIn}),v.jsx(`button`,{className:`instead`,onClick:()=>r(!0),children:S5(`useToken`)})]}):v.jsx(e7,{children:v.jsx(`p`,{children:F(`needsToken`)})})}function n7({reason:e,retry:t}){let{account:n}=C5(),[r,i]=f.useState(!1);if(r)return v.jsx(e7,{done:()=>{i(!1),t()}});let a=n?.expiresIn!==void 0&&n.roles.length===0;return v.jsxs(`div`,{className:`empty`,role:`alert`,children:[v.jsx(di,{size:22,"aria-hidden":`true`}),v.jsx(`p`,{children:a?S5(`noRole`):F(`forbidden`)}),v.jsx(`p`,{className:`quiet`,children:e}),a?v.jsx(T5,{}):v.jsx(`button`,{onClick:()=>i(!0),children:F(`otherToken`)})]})}function r7({size:e}){let[t,n]=f.useState(!1),r=b();return f.useEffect(()=>{let e=setTimeout(()=>n(!0),5e3);return()=>clearTimeout(e)},[t]),v.jsxs(v.Fragment,{children:[v.jsx(li,{className:`spin`,size:e,"aria-hidden":`true`}),` `,F(t?`slow`:`loading`),t&&v.jsx(`button`,{onClick:()=>{n(!1),Sd(r)},children:F(`retry`)})]})}var i7=()=>v.jsx(`p`,{className:`empty`,role:`status`,children:v.jsx(r7,{size:18})});function a7({list:e,size:t=100,children:n}){let[r,i]=Ed(`list of ${e.length}`,t);return v.jsxs(v.Fragment,{children:[n(e.slice(0,r)),e.length>r&&v.jsx(`button`,{className:`action`,onClick:()=>i(r+t),children:F(`more`,e.length-r)})]})}function o7({error:e,retry:t}){return e instanceof rs&&e.code===`UNAUTHENTICATED`?v.jsx(t7,{}):t&&md(e)?v.jsx(n7,{reason:e.message,retry:t}):v.jsxs(`div`,{className:`empty`,role:`alert`,children:[v.jsx(ar,{size:22,"aria-hidden":`true`}),v.jsx(`p`,{children:e.message}),t&&v.jsx(`button`,{onClick:t,children:F(`retry`)})]})}function s7({notes:e,busy:t}){if(e.length===0&&!t)return null;let n=e.filter(e=>e.kind===`legend`||e.kind===`line`);return v.jsxs(`ul`,{className:`notes`,"aria-live":`polite`,children:[t&&v.jsx(`li`,{children:v.jsx(r7,{size:13})}),e.filter(e=>!n.includes(e)).map(e=>v.jsx(c7,{note:e},e.text)),n.length>0&&v.jsx(`li`,{className:`key`,children:v.jsxs(`details`,{children:[v.jsx(`summary`,{children:F(`legend`)}),n.map(e=>v.jsx(`p`,{className:e.kind,children:e.text},e.text))]})})]})}function c7({note:{kind:e,text:t,title:n,action:r,causes:i}}){return v.jsxs(`li`,{className:e,title:n,children:[(e===`gap`||e===`cut`)&&v.jsx(fa,{size:13,"aria-hidden":`true`}),r?v.jsx(`button`,{onClick:r,children:t}):i?v.jsx(rp,{text:t,causes:i}):t]})}var l7=class extends f.Component{state={};static getDerivedStateFromError(e){return{error:e instanceof TypeError&&/import|module/i.test(e.message)?Error(F(`offline`)):e}}componentDidUpdate(e){this.state.error&&e.resetOn!==this.props.resetOn&&this.setState({error:void 0})}render(){let{error:e}=this.state;return e?v.jsx(o7,{error:e,retry:()=>location.reload()}):this.props.children}},u7=[[`/, Ctrl+K`,`keySearch`],[`Shift+Enter`,`keyResults`],[`Tab, Enter`,`keyMove`],[`↑ ↓ → ←`,`keyTree`],[`d`,`keyDetails`],[`g`,`keyGraph`],[`p`,`openPage`],[`i`,`impact`],[`Esc`,`keyClear`],[`?`,`keys`]],d7=e=>document.querySelector(e)?.focus({preventScroll:!0}),f7=()=>d7(`main .pane`);function p7(e,{about:t,of:n,selected:r,process:i,table:a,at:o}){e===`d`?f7():e===`g`&&(t||a)?pf(t||n,r):e===`g`?d7(`.card .head[tabindex="0"]`):e===`p`&&n?yf({about:i||r||n}):e===`i`&&(t||n)&&yf({of:t||n,selected:r,at:o,table:`down`,change:`DROP`})}function m7(){let e=z(),[t,n]=f.useState(!1);return f.useEffect(()=>{let t=t=>{t.target instanceof Element&&t.target.closest(`input, textarea, select, [role=menu]`)||(t.key===`?`?n(!0):t.ctrlKey||t.metaKey||t.altKey||p7(t.key,e))};return addEventListener(`keydown`,t),()=>removeEventListener(`keydown`,t)},[e]),v.jsxs(cx,{open:t,onOpenChange:n,children:[v.jsx(ux,{className:`to-keys`,"aria-label":F(`keys`),title:F(`keys`),children:v.jsx(ri,{size:16,"aria-hidden":`true`})}),v.jsx(mx,{children:v.jsx(gx,{className:`popover pane`,sideOffset:8,align:`end`,"aria-label":F(`keys`),children:v.jsx(`dl`,{children:u7.map(([e,t])=>v.jsxs(f.Fragment,{children:[v.jsx(`dt`,{children:v.jsx(`kbd`,{children:e})}),v.jsx(`dd`,{children:F(t)})]},e))})})})]})}var h7=e=>/^[Q-Za-v]([\w-]{20}[AQgw]|[\w-]{31})(@.*)?$/.test(e),g7=e=>h7(e)&&/[a-z]/.test(e)&&/[A-Z]/.test(e),_7=e=>/^[g-v]/.test(e);function v7({field:e,name:t,children:n}){let{data:r,error:i,refetch:a}=R(ss,{name:t}),{symptom:o}=z(),s=r?.lineage.root.id,c=i instanceof rs?i.code:``,l=c===`NOT_FOUND`&&h7(t),u=!l&&[`NOT_FOUND`,`BAD_INPUT`,`AMBIGUOUS`].includes(c);return f.useEffect(()=>{s?(af.set(s,t),df({[e]:s,symptom:o},!0)):u&&yf({find:t},!0)},[s,u,e,t,o]),l?n:i&&!u?v.jsx(o7,{error:i,retry:()=>void a()}):v.jsx(i7,{})}var y7=()=>(R(cs,{}).data?.regions.length??0)>1,b7=5e3,x7=f.createContext([]),S7=()=>f.useContext(x7);function C7({children:e}){let t=b(),n=f.useCallback(e=>t.getQueryCache().subscribe(M.batchCalls(e)),[t]),r=JSON.parse(f.useSyncExternalStore(n,()=>function(e){let t=e.getQueryCache().findAll({type:`active`}).flatMap(e=>Object.values(e.state.data??{}));return JSON.stringify(t.flatMap(e=>e?.gaps??[]))}(t))),i=new Map([...function(){let e=b(),t=(R(il,{},{refresh:b7,enabled:y7()}).data?.regions)?.filter(e=>!e.healthy&&e.sources===null),n=t?.map(e=>e.name).join(),r=f.useRef(n);return f.useEffect(()=>{r.current!==void 0&&r.current!==n&&e.invalidateQueries(),r.current=n},[e,n]),t?.map(e=>({region:e.name,reason:e.problem??``}))??[]}(),...r].map(e=>[e.region,e.reason])),a=JSON.stringify([...i.keys()].sort()),o=f.useMemo(()=>JSON.parse(a),[a]);return v.jsxs(x7,{value:o,children:[v.jsx(`div`,{className:`region-banner`,"aria-live":`polite`,children:o.map(e=>v.jsxs(`p`,{children:[v.jsx(fa,{size:13,"aria-hidden":`true`}),` `,v.jsx(`b`,{children:F(`outage`,e)}),` `,F(`outageEffect`),` `,i.get(e)&&v.jsxs(`small`,{children:[`(`,i.get(e),`)`]})]},e))}),e]})}function w7({of:e}){let t=S7();return t.length===0?v.jsx(`small`,{children:e.toLocaleString(ro)}):v.jsx(`small`,{title:F(`partial`,t.join(`, `)),children:`${e.toLocaleString(ro)}+`})}function T7({className:e,children:t}){let n=S7();return v.jsx(`p`,{className:e,children:n.length>0?F(`unknownInOutage`,n.join(`, `)):t})}var E7=({activity:e})=>e===`ACTIVE`,e9=({probe:e})=>e===`NOT_SEEN`||e===`UNDECIDED`;function t9(e,t){let{edges:n,starts:r,storeOf:i}=e,a=new Set(r);for(let[e,o]of[[`from`,`to`],[`to`,`from`]]){let s=new Map;for(let r of n.filter(t)){let t=s.get(i(r[e]));t?t.push(r):s.set(i(r[e]),[r])}let c=new Set(r);for(let t of c){let n=i(t);for(let r of s.get(n)??[])(t===n||r[e]===t||r[e]===n)&&(c.add(r[o]),a.add(r[e]).add(r[o]))}}return a}function n9(e){let t=new Map,n=e.edges.filter(e=>!E7(e));if(n.length===0)return t;let r=t=>new Set([...t].map(e.storeOf)),[i,a]=[r(t9(e,()=>!0)),r(t9(e,E7))],o=new Map([...i].map(e=>[e,new Set]));for(let t of e.edges.filter(E7))o.get(e.storeOf(t.from))?.add(e.storeOf(t.to)),o.get(e.storeOf(t.to))?.add(e.storeOf(t.from));let s=(e,{activity:n,lastRunAt:r})=>{i.has(e)&&!a.has(e)&&!t.has(e)&&t.set(e,{activity:n,lastRunAt:r})};for(let t of n.toSorted((e,t)=>(t.lastRunAt??``).localeCompare(e.lastRunAt??``)))for(let n of[t.from,t.to])s(e.storeOf(n),t);for(let[e,n]of t)for(let t of o.get(e))s(t,n);return t}function r9(e,t){let n=new Set(e.edges.flatMap(e=>[e.from,e.to]).filter(t));if(n.size===0)return n;let r=t9(e,e=>!n.has(e.from)&&!n.has(e.to));return new Set([...n,...t9(e,()=>!0)].filter(e=>!r.has(e)))}var i9=[`certain`,`loads`,`possible`],a9=e=>e9(e)?i9.length:i9.indexOf(o9(e));function o9(e){return e.exposure===`LOADS`||e9(e)?`loads`:e.possible?`possible`:`certain`}var s9=/^(pii|sensitive|confidential|personal|secret|gdpr|phi|pci)/i,c9=/^(false|no|none|0)$/i;function l9(e,t){let[n]=e.filter(e=>!c9.test(e.value??``)&&(s9.test(e.name)||(e=>e!==null&&t.indexOf(e)>=Math.floor(t.length/2))(e.level))).sort((e,t)=>a9(e)-a9(t));return n?o9(n):``}function u9(e,t){let n=t?.split(`=`)[0].toLowerCase(),[r,i,a]=[[],[],[]];for(let t of e){let e=[...t.tags,...t.columnTags??[]].filter(e=>e.name.toLowerCase()===n);e.length===0||e.some(e=>o9(e)===`certain`)?r.push(t):e.every(e9)?a.push(t):i.push(t)}return{first:[...r,...i],unseen:a}}var d9={MISSED:0,AT_RISK:0,UNKNOWN:1,SAFE:2},f9=e=>e.toSorted((e,t)=>d9[e.state]-d9[t.state]||e.priority.localeCompare(t.priority)),p9=({deadlines:e,complete:t})=>f9(e).filter(e=>e.state===`UNKNOWN`?!t:e.state!==`SAFE`),m9=({name:e,node:t})=>t.name===t.id?e:t.name,h9=e=>e.compare?null:e.at||null,g9=e=>`${e.node.name}: ${e.evidence}`,_9=3e4,v9=e=>e.kind===`GROUP`?e.rows.map(e=>e.id):[e.id];function y9(e){let t=R(gc,e?{at:e}:{},{refresh:_9}).data?.deadlines;return f.useMemo(()=>t?p9(t):[],[t])}function b9(e,t){let n=e.cards.flatMap(v9).sort(),r=R(pc,{of:n,at:h9(t)},{enabled:n.length>0,keep:!0,refresh:_9}),i=r.data?.health.unhealthy,a=y9(h9(t));return[f.useMemo(()=>{let t=new Map(i?.map(e=>[e.id,e.problems.map(g9)]));for(let{node:e,reason:n}of a)t.set(e.id,[...t.get(e.id)??[],`${e.name} ${n}`]);let n=e.cards.map(e=>{let n=v9(e).flatMap(e=>t.get(e)??[]);return n.length>0?{...e,problems:n}:e});return n.some(e=>e.problems)?{...e,cards:n}:e},[e,i,a]),r]}function x9({problems:e=[]}){if(e.length===0)return null;let t=e.join(`
`);return v.jsx(`span`,{className:`problem-mark`,role:`img`,title:t,"aria-label":t,children:v.jsx(hi,{size:15,"aria-hidden":`true`})})}var S9=f.createContext(void 0);function C9({children:e}){let{data:t}=R(nc,{},{retry:!1,refresh:3e4});return v.jsx(S9,{value:t?.tagSettings,children:e})}var w9=()=>f.useContext(S9),T9=()=>w9()?.levels??[];async function E9(e){await vd(ic,{of:{id:e}}).catch(()=>void 0)}var eS=4,tS=4,[nS,rS]=[8,4.5],iS=4,[aS,oS]=[nS+iS,19],sS=16,cS=e=>e.to.x>e.from.x?e.forward:e.backward;function lS(e,t){let[n,r]=[0,e.length-1];for(;n<r;){let i=n+r>>1;e[i].bottom<t?n=i+1:r=i}let[i,a]=[e[n-1],e[n]];return i&&t-i.bottom<a.top-t?i:a}var uS=12;function dS({top:e,bottom:t,crossings:n}){if(n.length===0)return;n.sort((e,t)=>e.y-t.y);let r=e>-1/0?e:Math.min(n[0].y,t-uS),i=t<1/0?t:Math.max(n.at(-1).y,e+uS),a=Math.min(tS,(i-r)/n.length);n.reduce((e,t)=>(t.y=Math.max(t.y,e))+a,r),n.reduceRight((e,t)=>(t.y=Math.min(t.y,e))-a,i)}function fS(e,t){let n=e.to.x>e.from.x,[r,i]=cS(e),{base:a,arrow:o}=gS({x:n?e.to.x-e.inset:e.to.x+e.to.width,y:i},{x:n?1:-1,y:0}),s={x:e.from.x+(n?e.from.width:0),y:r},c=`M${s.x} ${s.y}`;for(let{left:e,right:r,y:i}of t){let[t,a]=n?[e,r]:[r,e];c+=`${pS(s,{x:t,y:i})}L${a} ${i}`,s={x:a,y:i}}return{path:c+pS(s,a),arrow:o}}function pS(e,t){let n=(e.x+t.x)/2;return e.y===t.y?`L${t.x} ${t.y}`:`C${n} ${e.y} ${n} ${t.y} ${t.x} ${t.y}`}function mS(e,{right:t,boxes:n},r){let i=({from:e,to:t})=>n[n.indexOf(e)+1]===t&&t.y-e.y-e.height>=sS,a=function(e){let t=e.map(e=>({c:e,top:Math.min(...hS(e)),bottom:Math.max(...hS(e))})),n=[];for(let e of t.sort((e,t)=>e.bottom-e.top-(t.bottom-t.top))){let t=n.find(t=>t.every(t=>t.bottom<e.top||t.top>e.bottom));t?t.push(e):n.push([e])}return new Map(n.flatMap((e,t)=>e.map(({c:e})=>[e,t])))}(e.filter(e=>!i(e))),o=Math.min(tS,(r-aS)/Math.max(1,...a.values()));return e.map(e=>{if(i(e)){let t=e.from.x+e.from.width/2,{base:n,arrow:r}=gS({x:t,y:e.to.y},{x:0,y:1});return{path:`M${t} ${e.from.y+e.from.height}L${t} ${n.y}`,arrow:r}}let[n,r]=hS(e),s=t+aS+o*a.get(e),{base:c,arrow:l}=gS({x:t,y:r},{x:-1,y:0}),[u,d]=[s-iS,Math.sign(r-n)*iS];return{path:`M${t} ${n}L${u} ${n}Q${s} ${n} ${s} ${n+d}L${s} ${r-d}Q${s} ${r} ${u} ${r}L${c.x} ${r}`,arrow:l}})}var hS=e=>[e.forward[0],e.backward[1]];function gS(e,{x:t,y:n}){let r={x:e.x-t*nS,y:e.y-n*nS},i=e=>`L${r.x+e*n*rS} ${r.y+e*t*rS}`;return{base:r,arrow:`M${e.x} ${e.y}${i(1)}${i(-1)}Z`}}var _S=.92,vS=({label:e})=>12+16*(e.lines.length+Math.max(1,e.qualifier.length)),yS=e=>e.rows.length>(e.mostRows??1/0)+1,bS=e=>yS(e)?e.mostRows:e.rows.length;function xS(e){let t=bS(e)+Number(yS(e))+Number(e.moreRows>0)+Number(e.copies.length>0);return vS(e)+(t>0?t*20+5:0)}function SS(e,t){let n=t?e.rows.findIndex(e=>e.id===t):-1;return n<0?22:vS(e)+2+(n+.5)*20}function CS(e){let t=new Map(e.cards.map(e=>[e.id,{card:e,node:e.id,top:0}]));for(let n of e.stacks){let e=0;for(let r of n){let{card:i}=t.get(r);t.set(r,{card:i,node:n[0],top:e}),e+=xS(i)+26}}return t}function wS(e,t,n){let r=CS(e),i=new Map;for(let{card:t,node:a,top:o}of r.values()){let r=i.get(a)??{id:a,width:0,height:0,lane:e.lanes?t.region:``};i.set(a,{...r,width:Math.max(r.width,t.width),height:Math.max(r.height,o+xS(t)),...n?.[a]&&{y:n[a].y}})}let a=e.lines.map(e=>{let[t,n]=[r.get(e.from),r.get(e.to)],[i,a]=[t.top+SS(t.card,e.fromRow),n.top+SS(n.card,e.toRow)];return{from:t.node,to:n.node,fromY:i,toY:a,weight:e.weight}}),o=e.cards.some(e=>e.producers.length+e.before+e.after>0);return{nodes:[...i.values()],edges:a,options:{leastGap:o?48:32,...t&&{room:t}}}}var TS=10,ES=13;function eC(e,t){let n=CS(e),r=new Map;for(let[e,{card:i,node:a,top:o}]of n){let{x:n,y:s,width:c}=t.nodes[a];r.set(e,{x:n,y:Math.round(s+o),width:c,height:xS(i)})}let i=e.lines.map((e,i)=>{let[a,o]=[n.get(e.from).card,n.get(e.to).card],[s,c]=[r.get(e.from),r.get(e.to)],[l,u]=[s.y+SS(a,e.fromRow),c.y+SS(o,e.toRow)];return{from:s,to:c,forward:[l,u],backward:[l+(e.fromRow?0:ES),u+(e.toRow?0:ES)],inset:o.producers.length>0&&!e.toRow?TS:0,waypoints:t.waypoints[i]}}),a=function(e,t){let n=function(e){return[...Su(e,e=>e.x)].map(([e,t])=>{let n=t.toSorted((e,t)=>e.y-t.y),r=[-1/0,...n.map(e=>e.y+e.height+eS)].map((e,t)=>({top:e,bottom:(n[t]?.y??1/0)-eS,crossings:[]}));return{left:e,right:e+n[0].width,boxes:n,passages:r}}).sort((e,t)=>e.left-t.left)}(e),r=new Map(n.map((e,t)=>[e.left,t])),i=[],a=t.map(e=>function(e,t,n,r){let[i,a]=cS(e),o=Math.sign(r-n),s=new Map(e.waypoints.map(e=>[e.x,e.y])),c=[];for(let e=n+o;e!==r;e+=o){let{left:o,right:l,passages:u}=t[e],d=s.get(o)??i+(a-i)*(e-n)/(r-n),f={left:o,right:l,y:d};lS(u,d).crossings.push(f),c.push(f)}return c}(e,n,r.get(e.from.x),r.get(e.to.x)));for(let e of n)e.passages.forEach(dS);for(let[e,n]of t.entries())n.from.x!==n.to.x&&(i[e]=fS(n,a[e]));let o=[...t.entries()].filter(([,e])=>e.from.x===e.to.x);for(let[e,t]of Su(o,([,e])=>e.from.x)){let[a,o]=[n[r.get(e)],n[r.get(e)+1]],s=o?o.left-a.right-aS:oS,c=mS(t.map(([,e])=>e),a,s);t.forEach(([e],t)=>i[e]=c[t])}return i}([...r.values()],i);return{boxes:r,routes:e.lines.map((e,t)=>({line:e,...a[t]}))}}function tC(e){return e.unseen?[3,6]:e.declared?[10,4,1,4]:e.coarse||e.status===`gone`?[6,5]:e.provisional?[1,4]:[]}var nC=e=>e.faded?.3:e.unseen?.5:1,rC={left:28,right:20,top:16,bottom:40},iC=({width:e,height:t})=>({width:e-rC.left-rC.right,height:t-rC.top-rC.bottom});function aC(e,t,n){return t===0&&!e.unimportant?[]:[{kind:`info`,text:e.unimportant?F(`unimportantShown`):F(`unimportant`,t),action:()=>n({unimportant:!e.unimportant})}]}function oC({notices:e=[]}){if(e.length===0)return null;let t=e.map(e=>e.text).join(`
`);return v.jsx(`span`,{className:`notice-mark`,role:`img`,title:t,"aria-label":t,children:v.jsx(pi,{size:14,"aria-hidden":`true`})})}function sC({node:e}){return v.jsxs(v.Fragment,{children:[e.notices.map(({name:e,text:t,owner:n,until:r})=>v.jsxs(`p`,{className:`notice`,role:`note`,children:[t,v.jsx(`small`,{children:r?`${n} · ${F(`noticeUntil`,lo(r))}`:n})]},e)),e.hiddenBy&&v.jsx(`p`,{className:`quiet`,children:F(`hiddenBy`,e.hiddenBy.reason,e.hiddenBy.owner)})]})}var cC=21,lC=248,uC=10,dC=4,fC=45,pC=(e,t,n,r)=>i=>t(i,n,r)<=e;function mC(e,t){if(t(e))return[e];let n=e.split(/(?<=[_./ :-])(?![_./ :-])/).flatMap(e=>t(e)?[e]:[...e]),r=[``];for(let e of n)t(r.at(-1)+e)?r[r.length-1]+=e:r.push(e);return r}function hC(e,t){if(t(e))return e;let n=[...e],r=e=>[...n.slice(0,Math.ceil(e/2)),`…`,...n.slice(n.length-Math.floor(e/2))].join(``),[i,a]=[1,n.length];for(;a-i>1;){let e=i+a>>1;t(r(e))?i=e:a=e}return r(i)}function gC(e){let t=e.map(e=>e.split(/(?<=[_./ :-])/)),n=Math.min(...t.map(e=>e.length)),r=e=>t.every(n=>n.at(e)===t[0].at(e)),[i,a]=[0,0];for(;i<n-1&&r(i);)i++;for(;i+a<n-1&&r(-a-1);)a++;return t.map(e=>(i>0?`…`:``)+e.slice(i,e.length-a).join(``)+(a>0?`…`:``))}function _C(e,t){let n=new Map;for(let r of e){let e=n.get(t(r));e?e.push(r):n.set(t(r),[r])}return[...n.values()].filter(e=>e.length>1)}function vC(e,t){let n=_C([...new Set(e)],e=>hC(e,t));return new Map(n.flatMap(e=>gC(e).map((t,n)=>[e[n],t])))}var yC=e=>[e.prefix+e.lines.join(``),...e.qualifiers].join(`
`),bC=e=>e.split(/(?<=[./])/).at(-1)??``,xC=e=>e.replace(/[./]$/,``),SC=[e=>e.prefix?``:xC(bC(e.card.path)),e=>e.card.region,e=>e.card.system,e=>xC(e.card.path.slice(0,-bC(e.card.path).length)),e=>e.card.server,e=>e.card.detail];function CC({card:e,room:t,prefix:n,lines:r},i,a,o){let s=o(n,12)+Math.max(...r.map(e=>o(e,13,650))),c=[i.at(-1),e.summary].filter(Boolean).join(` · `),l=e=>38+o(e.name,12,e.lit?600:400)+o(e.shortType,12),u=[s+a-t,...[...i,c].map(e=>fC+o(e,12,550)),...e.rows.map(l),e.rows.length>0?150:0],d=Math.min(lC,Math.max(a,...e.rows.filter(e=>e.lit).map(l)));return Math.ceil(Math.min(d,Math.max(...u)))}function wC(e,t,n=lC){let r=e.map(e=>function(e,t,n){let r=(e.tags.length>0?16:0)+(e.pinned?20:0)+(e.global?20:0),i=t-fC-r-(e.notices?.length?22:0),a=bC(e.path),o=n(a,12)+n(e.name,13,650)<=i&&a.length<=uC?a:``,s=!o&&a.endsWith(`.`)&&e.kind!==`GROUP`?[xC(a)]:[];return{card:e,room:i,prefix:o,lines:mC(e.name,pC(i,n,13,650)),qualifiers:s}}(e,n,t));(function(e,t){let n=(e,n)=>{let r=pC(e.room,t,13,650);e.lines=mC(hC(n,e=>mC(e,r).length<=dC),r)},r=e.filter(e=>e.lines.length>dC);for(let e of r)n(e,e.card.name);for(let e of _C(r,yC)){let t=e.map(e=>e.card.name);new Set(t).size>1&&gC(t).forEach((t,r)=>n(e[r],t))}})(r,t),function(e){for(let t of SC)for(let n of _C(e,yC)){let e=n.map(t);new Set(e).size>1&&n.forEach((t,n)=>e[n]&&t.qualifiers.push(e[n]))}for(let t of _C(e,yC))t.sort((e,t)=>e.card.id.localeCompare(t.card.id)).forEach((e,t)=>e.qualifiers.push(`#${t+1}`))}(r);let i=r.map(e=>{let r=pC(n-fC,t,12,550),i=e.qualifiers.length>0?mC(e.qualifiers.join(` · `),r):[],a=CC(e,i,n,t),o=hC(e.card.name,pC(a-18,t,cC,650));return{...e.card,width:a,label:{prefix:e.prefix,lines:e.lines,qualifier:i,distant:o}}});for(let e of _C(i,e=>e.label.distant))gC(e.map(e=>e.name)).forEach((n,r)=>{e[r].label.distant=hC(n,pC(e[r].width-18,t,cC,650))});for(let e of _C(i,e=>e.label.distant).flat())e.label.distant=``;return i}var TC=document.createElement(`canvas`).getContext(`2d`),EC=getComputedStyle(document.documentElement).fontFamily,ew=new Map;function tw(e,t,n=400){if(e===``)return 0;let r=`${t} ${n} ${e}`,i=ew.get(r);return i===void 0&&(TC.font=`${n} ${t}px ${EC}`,i=TC.measureText(e).width,ew.size>5e4&&ew.clear(),ew.set(r,i)),i}var nw=(e,t,n,r=400)=>hC(e,e=>tw(e,n,r)<=t),rw={certain:`sensitive`,possible:`possiblySensitive`,loads:`loadsSensitive`};function iw({sensitivity:e}){return e?v.jsx(`i`,{className:`sensitive ${e}`,title:F(rw[e])}):null}var aw=()=>v.jsx(di,{className:`lock`,size:11,"aria-hidden":`true`}),ow={TABLE:ca,VIEW:ma,MATERIALIZED_VIEW:ma,TOPIC:xi,STREAM:xi,KEY_VALUE:ba,FILE:br,API:Sn,ENDPOINT:Sn,PAGE:vn,DASHBOARD:si,CHART:wn,METRIC:na,MODEL:na,GROUP:ai,DATABASE:hr,WAREHOUSE:ga,COLUMN:dr,EVENT:ba,RESTRICTED:di};function sw({kind:e,size:t=15}){let n=ow[e]??ea;return v.jsx(n,{size:t,strokeWidth:1.75,"aria-hidden":`true`})}var cw=({name:e})=>v.jsx(`span`,{className:`short`,title:e,children:_u(e)});function lw({card:{label:e,summary:t,count:n,kind:r}}){let i=S7().length>0?F(`atLeast`,F(`dataStores`,n)):F(`dataStores`,n),a=e.qualifier.join(``).split(` · `),o=t.split(` · `).filter(e=>!a.includes(e)).join(` · `);return v.jsxs(v.Fragment,{children:[v.jsxs(`span`,{className:`name`,children:[v.jsx(`small`,{children:e.prefix}),v.jsx(`span`,{className:`near`,children:e.lines.map((e,t)=>v.jsx(`span`,{children:e},t))})]}),v.jsxs(`span`,{className:`quiet`,title:r===`GROUP`?i:void 0,children:[v.jsx(`span`,{className:`qualifier`,children:e.qualifier.join(`
`)}),a[0]&&o&&` · `,o]}),e.distant&&v.jsx(`span`,{className:`distant`,children:e.distant})]})}function uw({row:e,text:t,width:n,tabIndex:r,select:i}){let a=l9(e.tags,T9()),o=n-22-(a?13:0)-(e.restricted?18:0),s=e.lit?600:400,c=tw(e.name,12,s)+8+tw(e.shortType,12)<=o;return v.jsxs(`button`,{tabIndex:r,"data-row":e.id,className:e.lit?`lit`:e.status,onClick:i,title:`${e.name} ${e.type}`,children:[e.restricted&&v.jsx(aw,{}),v.jsx(`span`,{children:nw(tw(e.name,12,s)<=o?e.name:t,o,12,s)}),v.jsx(iw,{sensitivity:a}),c&&v.jsx(`small`,{children:e.shortType})]})}var dw=45,fw=20;function pw({card:e,width:t,tabIndex:n,actions:r}){let[i,a]=f.useState(``),[o,s]=f.useState(!1),c=f.useMemo(()=>vC(e.rows.map(e=>e.name),e=>tw(e,12)<=t-dw),[e.rows,t]),l=(t,i)=>t.map(t=>v.jsx(`li`,{children:v.jsx(uw,{row:t,text:c.get(t.name)??t.name,width:i,tabIndex:n,select:()=>r.select(e,t.id)})},t.id));if(!yS(e))return l(e.rows,t);let u=e.rows.filter(e=>e.name.toLowerCase().includes(i.trim().toLowerCase())),d=F(e.kind===`GROUP`?`filterTables`:`filterColumns`);return v.jsxs(v.Fragment,{children:[v.jsxs(`li`,{className:`filter nopan`,children:[v.jsx(`input`,{type:`search`,ref:e.kind===`GROUP`?null:tf,tabIndex:n,value:i,placeholder:d,"aria-label":d,onChange:e=>a(e.target.value)}),v.jsx(`small`,{children:i?F(`hopsOf`,u.length,e.rows.length):`↕ ${e.rows.length}`})]}),v.jsx(`li`,{children:v.jsx(`ul`,{className:`scrolling nowheel nopan`,tabIndex:0,"aria-label":e.name,style:{height:bS(e)*20},onScroll:()=>s(!0),children:l(o?u:u.slice(0,bS(e)+fw),t-10)})})]})}var mw=f.memo(function({card:e,width:t,tabIndex:n,actions:r}){let i=l9(e.tags,T9());return v.jsxs(`div`,{className:`card ${e.tone} ${e.status} ${e.restricted?`restricted`:``} ${e.faded?`faded`:``} ${e.possible?`possible`:``}`,"data-card":e.id,"data-kind":e.kind,title:e.fullName,children:[e.producers.length>0&&v.jsx(`button`,{tabIndex:n,className:`gear`,onClick:()=>r.showProcess(e.producers[0].id),"aria-label":`${F(`producers`)} ${e.producers.map(e=>e.name).join(`, `)}`,title:e.producers.map(e=>e.name).join(`
`),children:v.jsx(ea,{size:12,"aria-hidden":`true`})}),v.jsxs(`button`,{tabIndex:n,className:`head`,style:{height:vS(e)-2},onClick:()=>r.select(e),"aria-pressed":e.tone===`selected`,children:[v.jsx(sw,{kind:e.icon}),v.jsx(lw,{card:e}),v.jsxs(`span`,{className:`marks`,children:[v.jsx(iw,{sensitivity:i}),v.jsx(oC,{notices:e.notices}),e.pinned&&v.jsx(yi,{size:12,"aria-label":F(`pinned`)}),e.global&&v.jsx(bn,{size:12,"aria-label":F(`global`)})]})]}),v.jsx(x9,{...e.problems&&{problems:e.problems}}),e.before>0&&v.jsxs(`button`,{tabIndex:n,className:`grow before`,onClick:()=>r.grow(e,`<`),"aria-label":`${F(`up`)}: ${F(`more`,e.before)}`,children:[`+`,e.before]}),e.after>0&&v.jsxs(`button`,{tabIndex:n,className:`grow after`,onClick:()=>r.grow(e,`>`),"aria-label":`${F(`down`)}: ${F(`more`,e.after)}`,children:[`+`,e.after]}),e.rows.length+e.copies.length>0&&v.jsxs(`ul`,{children:[v.jsx(pw,{card:e,width:t,tabIndex:n,actions:r}),e.moreRows>0&&v.jsx(`li`,{children:v.jsx(`button`,{tabIndex:n,className:`more`,onClick:()=>r.showRows(e),children:F(`moreColumns`,e.moreRows)})}),e.copies.length>0&&v.jsx(`li`,{children:v.jsxs(`button`,{tabIndex:n,className:`more copies`,"data-copies":e.copies.map(e=>e.id).join(` `),onClick:()=>r.unfold(e),title:[F(`unfold`),...e.copies.map(e=>e.name)].join(`
`),children:[v.jsx(pr,{size:12,"aria-hidden":`true`}),F(`copies`,e.copies.length)]})})]})]})}),hw=`lineage-incomplete`,gw=[`GAP`,`CUT`,`DEPTH`];function _w(...e){let t=new Map,n=[],r=()=>e.forEach(e=>{e.error&&e.refetch()});for(let{data:i,error:a}of e){a&&md(a)?t.set(`forbidden`,{kind:`gap`,text:`${F(`forbidden`)} (${a.message})`}):a&&t.set(`error`,{kind:`gap`,text:F(i?`stale`:`failed`,a.message),action:r});let e=!1;for(let r of Object.values(i??{})){let{complete:i,truncated:a,gaps:o=[],doubts:s=[]}=r??{};for(let e of o)t.set(`region ${e.region}`,{kind:`gap`,text:F(`partial`,e.region),title:e.reason});e||=o.length>0,n.push(...s.filter(e=>!gw.includes(e.kind))),(a||i===!1&&o.length===0)&&t.set(`cut`,{kind:`cut`,text:F(`truncated`,so(a?.reason??`LIMIT`))})}i?.warning&&!e&&t.set(`warning`,{kind:`gap`,text:i.warning})}return[...t.values(),...function(e){let t=ep(e.filter(e=>!e.acceptance)),[n]=t;if(!n)return[];let r=n.doubts.length>1?F(`causeCount`,tp(n.doubts),n.summary):n.doubts[0].message;return[{kind:`cut`,text:t.length>1?F(`doubtCauses`,t.length):F(`doubt`,r),causes:t}]}(n),...function(e){let t=ep(e.filter(e=>e.acceptance)),n=t.flatMap(e=>e.doubts);if(n.length===0)return[];let r=[...new Set(n.flatMap(e=>e.acceptance?.reason??[]))].join(` · `);return[{kind:`info`,text:F(`acceptedDoubts`,tp(n))+(r&&`: ${r}`),causes:t}]}(n)]}function vw({open:e,outdated:t,guessed:n,results:r}){if(e)return t?`wait`:n?void 0:r[0]}var yw=e=>({id:e.id,namespace:e.namespace,name:e.name,region:e.region,kind:yu(e),path:e.__typename===`Column`?e.path:``});function bw(e){let t={tag:null,owner:null,type:null,region:null};return{text:e.replace(/(?:^|\s)(tag|owner|type|region):(\S+)/g,(e,n,r)=>(t[n]=r,``)).trim(),...t}}function xw({large:e}){let[t,n]=f.useState(``),[r,i]=f.useState(!1),[a,o]=f.useState(0),[s,c]=f.useState(!1),l=f.useRef(null),u=f.useId(),d=y7(),p=f.useDeferredValue(t.trim()),{found:m,guessed:h,more:g,missing:_,isFetching:y,awaited:b}=function(e,t){let n=R(os,{...bw(e),first:20},{enabled:t&&e!==``,keep:!0,refresh:e=>e?.search.indexing?3e3:0}),{edges:r=[],similar:i=[],indexing:a,pageInfo:o}=n.data?.search??{},s=[..._w(n),...a?[{kind:`cut`,text:F(`indexing`)}]:[]],{first:c,unseen:l}=u9(r.map(e=>({...e.node,edge:e})),bw(e).tag);return{found:(r.length>0?[...c,...l].map(e=>e.edge):i.map(e=>({node:e,namesakes:0}))).map(({node:e,namesakes:t})=>({...yw(e),namesakes:t,excerpt:td(e.description)})),guessed:r.length===0&&i.length>0,more:o?.hasNextPage,missing:e?s:[],isFetching:n.isFetching,awaited:n.isPlaceholderData||n.isLoading}}(p,r),x=function(e){let t=go().map(e=>({id:e})),{data:n}=R(hl,{of:t},{enabled:e&&t.length>0});return n?.nodes.results.flatMap(({node:e})=>e?[yw(e)]:[])??[]}(r),S=p?m:x,{own:C}=ed(S,e=>Eu(e,d)),w=p!==t.trim()||p!==``&&b;f.useEffect(()=>{if(!s)return;let e=vw({open:r,outdated:w,guessed:p!==``&&h,results:S});e!==`wait`&&(c(!1),T(e))}),f.useEffect(()=>{let e=e=>{let t=e.target instanceof HTMLInputElement||e.target instanceof HTMLTextAreaElement;(e.ctrlKey||e.metaKey?e.key!==`k`:e.key!==`/`||t)||(e.preventDefault(),l.current?.focus())};return addEventListener(`keydown`,e),()=>removeEventListener(`keydown`,e)},[]);function T(e){e&&(i(!1),n(``),l.current?.blur(),f7(),e.namesakes?yf({find:p,kind:`COLUMN`,filter:e.path}):pf(e.id))}function E(){i(!1),n(``),l.current?.blur(),yf({find:t.trim()})}return v.jsxs(`div`,{className:e?`search large`:`search`,onBlur:e=>!e.currentTarget.contains(e.relatedTarget)&&i(!1),children:[v.jsx(Ci,{size:16,"aria-hidden":`true`}),v.jsx(`input`,{ref:l,type:`search`,role:`combobox`,"aria-expanded":r,"aria-controls":u,"aria-autocomplete":`list`,"aria-label":F(`search`),"aria-activedescendant":r&&S[a]?`${u}-${a}`:void 0,placeholder:F(`search`),value:t,autoComplete:`off`,spellCheck:!1,onFocus:()=>i(!0),onChange:e=>{n(e.target.value),i(!0),o(0),c(!1)},onKeyDown:e=>{if(!(e.nativeEvent.isComposing||e.keyCode===229)){if(e.key===`ArrowDown`)o(Math.min(a+1,S.length-1));else if(e.key===`ArrowUp`)o(Math.max(a-1,0));else if(e.key===`Enter`&&e.shiftKey&&t.trim())E();else if(e.key===`Enter`&&w)c(!0);else if(e.key===`Enter`)T(S[a]);else if(e.key===`Escape`)i(!1),l.current?.blur();else return;e.preventDefault()}}}),r&&(p||S.length>0)&&v.jsxs(`div`,{className:`results`,children:[!p&&v.jsx(`p`,{className:`quiet`,children:F(`recent`)}),p&&h&&v.jsx(`p`,{className:`warning`,role:`status`,children:F(`nearNames`)}),v.jsx(`ul`,{id:u,role:`listbox`,"aria-label":F(`search`),children:S.map((e,t)=>v.jsxs(`li`,{id:`${u}-${t}`,role:`option`,"aria-selected":t===a,onMouseEnter:()=>o(t),onMouseDown:t=>{t.preventDefault(),T(e)},children:[v.jsx(sw,{kind:e.kind}),v.jsx(`span`,{children:v.jsx(Sw,{text:e.path||_u(e.name),words:bw(p).text})}),v.jsx(`small`,{children:e.namesakes?F(`inTables`,e.namesakes+1):[e.path&&_u(e.name),C(e)].filter(Boolean).join(` · `)}),e.excerpt&&v.jsx(`small`,{className:`excerpt`,children:e.excerpt})]},e.id))}),v.jsx(s7,{notes:_,busy:y&&S.length===0}),p&&S.length===0&&!y&&_.length===0&&v.jsx(T7,{className:`quiet`,children:F(`noResults`,p)}),p&&v.jsx(`p`,{children:v.jsx(`button`,{className:`link`,onMouseDown:e=>e.preventDefault(),onClick:E,children:F(g?`moreResults`:`allResults`)})}),v.jsx(`p`,{className:`quiet`,children:F(`searchHint`)})]})]})}function Sw({text:e,words:t}){let n=t.split(/[\s.#]+/).filter(Boolean).sort((e,t)=>t.length-e.length).map(e=>e.replace(/[\\^$*+?()[\]{}|]/g,`\\$&`));return n.length===0?e:e.split(RegExp(`(${n.join(`|`)})`,`i`)).map((e,t)=>t%2==1?v.jsx(`mark`,{children:e},t):e)}function Cw(){let e=R(eu,{},{refresh:15e3}).data?.regions??[],t=e.flatMap(e=>e.sources?.map(t=>({region:e.name,source:t}))??[]);if(t.length===0)return null;let n=t.filter(e=>e.source.error),r=t.reduce((e,{source:t})=>e+t.problemCount,0),i=n.length>0?F(`sourcesFailing`,n.length):F(r>0?`sourceProblems`:`sourceList`,r),a=n.length>0?fa:wr;return v.jsxs(cx,{children:[v.jsxs(ux,{className:n.length>0?`source-state failing`:`source-state`,"aria-label":i,children:[v.jsx(a,{size:14,"aria-hidden":`true`}),` `,v.jsx(`span`,{children:i})]}),v.jsx(mx,{children:v.jsx(gx,{className:`popover source-list`,"aria-label":F(`sourceList`),align:`end`,sideOffset:8,collisionPadding:8,children:[...n,...t.filter(e=>!e.source.error)].map(({region:t,source:n})=>v.jsx(ww,{source:n,region:e.length>1?t:``},`${t} ${n.name}`))})})]})}function ww({source:e,region:t}){let{name:n,kind:r,pulled:i,items:a,error:o,lastAttempt:s,lastSuccess:c}=e,l=[r,t,!i&&F(`sourceSent`),F(`sourceItems`,a)];return v.jsxs(`section`,{children:[v.jsxs(`h2`,{children:[n,` `,v.jsx(`small`,{children:l.filter(Boolean).join(` · `)})]}),o&&v.jsx(`p`,{className:`notice`,children:s?F(`sourceFailed`,lo(s),o):o}),v.jsx(`p`,{className:`quiet`,children:c?F(`lastSuccess`,lo(c)):F(`neverRead`)}),v.jsx(Tw,{source:e})]})}function Tw({source:{problems:e,problemCount:t}}){return t===0?null:v.jsxs(`details`,{children:[v.jsx(`summary`,{children:F(`problems`,t)}),v.jsxs(`ul`,{children:[e.map(({where:e,line:t,reason:n},r)=>v.jsxs(`li`,{children:[v.jsx(`b`,{children:[e,t].filter(Boolean).join(`:`)}),` `,n]},r)),t>e.length&&v.jsx(`li`,{children:F(`moreProblems`,t-e.length)})]})]})}var Ew=5e3;function eT(e,t){let[n,r]=Ed(JSON.stringify(e),t);return[n,()=>r(Math.min(Ew,2*n))]}function tT({left:e,length:t,grow:n}){return e===0?null:t>=5e3?v.jsx(`p`,{className:`warning`,children:F(`narrowDown`)}):v.jsx(`button`,{className:`action`,onClick:n,children:e===null?F(`showMore`):F(`more`,e)})}function nT(e){let t=Math.round(e/1e3),n=Math.round(t/60);return t<60?`${t}s`:n<60?`${n}m`:`${Math.floor(n/60)}h${n%60>0?`${n%60}m`:``}`}function rT(e,t){let n=e=>e.toLowerCase().replace(/[^a-z0-9._]+/g,`-`);return`${n(e).slice(-50)}-${n(t.slice(1,7))}`.replace(/^[-._]+/,``)}var iT=6e4,aT=[1,5,10,15,30,60,120,180,360,720,1440].map(e=>e*iT);function oT(e,t,n){let r=aT.find(n=>(t-e)/n<8)??Math.ceil((t-e)/7/aT.at(-1))*aT.at(-1),i=n+Math.ceil((e-n)/r)*r;return Array.from({length:Math.floor((t-i)/r)+1},(e,t)=>i+t*r)}var sT={PARTITION:`runByPartition`,TIME:`runByTime`,OVERLAP:`runByOverlap`,JOB:`runByJob`};function cT({id:e,runId:t}){let n=R(wc,{of:{id:e},runId:t}),r=n.data?.runLineage;return v.jsxs(`div`,{className:`run-lineage`,role:`group`,"aria-label":F(`runLineage`),children:[v.jsx(`code`,{children:t}),v.jsx(s7,{notes:_w(n),busy:n.isLoading}),r&&v.jsxs(`dl`,{children:[v.jsx(lT,{title:F(`runInputs`),children:r.run.inputs.map((e,t)=>v.jsx(uT,{data:e},t))}),v.jsx(lT,{title:F(`runOutputs`),children:r.run.outputs.map((e,t)=>v.jsx(uT,{data:e},t))}),v.jsx(lT,{title:F(`runProducers`),children:r.producers.map((e,t)=>v.jsx(dT,{run:e.writer,evidence:e.evidence,data:[e.through]},t))}),v.jsx(lT,{title:F(`runConsumers`),children:r.consumers.map((e,t)=>v.jsx(dT,{run:e.reader,evidence:e.evidence,data:e.reader.outputs},t))})]})]})}function lT({title:e,children:t}){return v.jsxs(v.Fragment,{children:[v.jsx(`dt`,{children:e}),v.jsx(`dd`,{children:t.length>0?t:v.jsx(`span`,{className:`quiet`,children:F(`runNone`)})})]})}function uT({data:e}){let{partitions:t}=e,n=[t.length>3?`${t[0]} … ${t.at(-1)}`:t.join(`, `),e.basis===`JOB`&&F(`runByJob`),e.replacedAt&&F(`runReplaced`,co(e.replacedAt))];return v.jsxs(`div`,{children:[e.nodeId?v.jsx(B,{to:{of:e.nodeId},children:e.name}):e.name,` `,v.jsx(`span`,{className:`quiet`,children:n.filter(Boolean).join(` · `)})]})}function dT({run:e,evidence:t,data:n}){return v.jsxs(`div`,{title:e.runId,children:[v.jsx(B,{to:{of:e.process.id},children:e.process.name}),` `,v.jsx(`span`,{className:`quiet`,children:[co(e.startedAt),so(e.state),F(sT[t])].join(` · `)}),n.map((e,t)=>v.jsx(uT,{data:e},t))]})}var fT=240,pT=7,mT=f.lazy(()=>ud(()=>import(`./deadlineform-D1PAbsGN.js`).then(e=>()=>({default:e.DeadlineForm})),[],import.meta.url)),hT=f.lazy(()=>ud(()=>import(`./runchart-CA1EpiVa.js`).then(e=>()=>({default:e.RunChart})),__vite__mapDeps([0,1,2,3]),import.meta.url));function gT({id:e,chart:t=!1}){let[n,r]=eT(`runs of ${e} ${t}`,t?30:pT),i=R(hc,{of:{id:e},at:h9(z()),...n>pT&&{first:n}},{keep:n>pT}),a=i.data?.runs,o=_w(i);return o.length===0&&(!a||a.runs.length+a.writes.length+a.tests.length===0)?null:v.jsxs(`section`,{className:`runs`,"aria-label":F(`runs`),children:[v.jsx(`h2`,{children:F(`runs`)}),v.jsx(s7,{notes:o}),a&&v.jsx(_T,{id:e,history:a,chart:t},e),a?.next&&n<fT&&v.jsx(tT,{left:null,length:n,grow:r})]})}function _T({id:e,history:t,chart:n}){let{due:r,runs:i,writes:a,tests:o}=t,[s,c]=f.useState(null),l=e=>e===null?``:F(`rowCount`,e);return v.jsxs(v.Fragment,{children:[r&&v.jsxs(`p`,{children:[F(`dueAt`,co(r.time)),` `,v.jsx(`span`,{className:`quiet`,children:r.why})]}),n&&i.length>0&&v.jsx(f.Suspense,{children:v.jsx(hT,{id:e,runs:i})}),v.jsxs(`ul`,{children:[!n&&i.map(t=>v.jsxs(`li`,{title:t.error??``,children:[v.jsx(`button`,{className:`link`,title:F(`runLineage`),"aria-expanded":s===t.runId,onClick:()=>c(s===t.runId?null:t.runId),children:v.jsx(`time`,{dateTime:t.startedAt,children:co(t.startedAt)})}),v.jsxs(`span`,{className:t.state===`FAIL`||t.state===`ABORT`?`bad`:``,children:[so(t.state),t.endedAt&&` · ${nT(Date.parse(t.endedAt)-Date.parse(t.startedAt))}`]}),v.jsx(`small`,{children:l(t.rows)}),s===t.runId&&v.jsx(cT,{id:e,runId:t.runId})]},t.runId)),a.map((e,t)=>v.jsxs(`li`,{title:e.partitions.join(`
`),children:[v.jsx(`time`,{dateTime:e.time,children:co(e.time)}),v.jsxs(`span`,{children:[e.partitions.at(-1),` `,e.partitions.length>1&&F(`moreProblems`,e.partitions.length-1)]}),v.jsx(`small`,{children:l(e.rows)})]},t))]}),o.length>0&&v.jsx(`p`,{className:`quiet`,children:F(`testsPassed`,o.length,o.filter(e=>e.passed).length)})]})}function vT({id:e,name:t}){let[n,r]=f.useState(!1),i=R(gc,{through:{id:e}},{enabled:n}),a=i.data?.deadlines.deadlines;return v.jsxs(`details`,{className:`settings`,onToggle:e=>r(e.currentTarget.open),children:[v.jsx(`summary`,{children:F(`deadlines`)}),v.jsx(s7,{notes:_w(i),busy:i.isLoading}),a?.length===0&&v.jsx(T7,{className:`quiet`,children:F(`notNeeded`)}),v.jsx(`ul`,{children:a?.map(e=>v.jsx(`li`,{children:v.jsxs(`button`,{onClick:()=>mf(e.name),children:[Tu({name:m9(e)}),` `,v.jsx(`small`,{children:`${e.priority} · ${so(e.state)}`})]})},e.name+e.node.id))}),n&&v.jsx(f.Suspense,{children:v.jsx(mT,{node:{id:e,name:t}})})]})}var yT=5,bT=[`FAILED_RUN`,`MISSING_RUN`,`LATE_PARTITION`];function xT({id:e}){let t=z(),n=h9(t),r=y9(n).filter(t=>t.node.id===e),i=R(pc,{of:[e],at:n},{refresh:_9}),a=R(mc,{of:{id:e},symptom:`LATE`,at:n,first:yT}).data?.rootCause,o=a?.suspects.some(e=>!e.cause.kind.startsWith(`CHANGED_`)&&!e.cause.until)??!1,s=a?.suspects.some(e=>bT.includes(e.cause.kind)&&!e.cause.until)??!1,c=R(hc,{of:{id:e},at:n}).data?.runs,l=c!==void 0&&c.runs.length+c.writes.length>0,u=o||l||r.length>0||(a?.doubts.every(e=>e.kind!==`NO_RUNS`)??!1),d=i.data?.health.unhealthy[0]?.problems??[],f=t.symptom===`LATE`||t.symptom===`WRONG`?t.symptom:null,p=f!==null||o||d.length+r.length>0,[m,h]=eT([`suspects`,e,f],yT),g=R(mc,{of:{id:e},symptom:f,at:n,first:m},{enabled:p}),_=r.some(e=>e.state!==`UNKNOWN`)||d.some(e=>bT.includes(e.kind)),y=p?g.data?.rootCause:void 0,b=e=>d.some(t=>g9(t)===g9(e.cause)),x=y?.suspects??[];return v.jsxs(`section`,{className:`why`,"aria-label":F(`causes`),children:[r.map(e=>v.jsxs(`p`,{className:`problem`,role:`note`,children:[v.jsx(`b`,{children:so(e.state)}),` `,v.jsx(B,{to:{deadline:e.name},children:Tu({name:m9(e)})}),` `,e.reason]},e.name)),d.map((t,n)=>v.jsxs(`p`,{className:`problem`,role:`note`,children:[v.jsx(`b`,{children:so(t.kind)}),` `,t.node.id===e?t.evidence:g9(t)]},n)),v.jsx(`div`,{className:`links`,children:(_||s||f===`LATE`?[`LATE`,`WRONG`]:[`WRONG`]).map(e=>v.jsx(`button`,{className:`link`,"aria-pressed":f===e,onClick:()=>df({symptom:e}),children:F(e===`WRONG`?`whyWrong`:_?`whyLate`:`whatDelays`)},e))}),v.jsx(s7,{notes:_w(i,...p?[g]:[])}),p&&!y&&!g.error&&v.jsx(i7,{}),y&&x.length===0&&v.jsx(`p`,{className:`quiet`,children:F(y.complete?u?`noSuspect`:`noSuspectWithoutRuns`:`notAllChecked`,y.examined)}),y&&x.some(e=>!b(e)||e.consequenceCount>0)&&v.jsxs(v.Fragment,{children:[v.jsxs(`h2`,{children:[F(`suspects`),` `,v.jsx(`small`,{children:F(`examined`,y.examined)})]}),v.jsx(`ol`,{children:x.map((e,t)=>v.jsx(CT,{suspect:e,brief:b(e)},`${e.cause.node.id} ${t}`))}),v.jsx(tT,{left:y.suspectCount-x.length,length:m,grow:h})]})]})}function ST({cause:e,path:t}){let n=t.filter(e=>e.__typename===`DataStore`).map(e=>e.id),r=n[0],i=n.at(-1);if(!r||!i)return pf(e.node.id);let a=e.node.__typename===`Process`?e.node.id:``;df({of:i,path:r===i?``:r,selected:r,process:a,grown:[],trail:[],table:``,about:``,tab:``,filter:``})}function CT({suspect:e,brief:t}){let{cause:n,hops:r,why:i,consequences:a,consequenceCount:o}=e;return v.jsxs(`li`,{children:[v.jsx(`button`,{className:`link`,onClick:()=>ST(e),children:Tu(n.node)}),v.jsxs(`p`,{children:[t?so(n.kind):n.evidence,` `,v.jsx(wf,{finding:n})]}),v.jsx(`p`,{className:`quiet`,children:[...r>0?[F(`hopsUp`,r)]:[],...n.node.owners,...i].join(` · `)}),o>0&&v.jsxs(`details`,{children:[v.jsx(`summary`,{children:F(`consequences`,o)}),v.jsxs(`ul`,{children:[a.map((e,t)=>v.jsxs(`li`,{children:[g9(e),` `,v.jsx(wf,{finding:e})]},t)),o>a.length&&v.jsx(`li`,{children:F(`moreProblems`,o-a.length)})]})]})]})}var wT={DORMANT:`dormantHint`,ONE_OFF:`oneOffHint`,ENDED:`endedHint`},TT=86400,ET=e=>e>1.9*TT?F(`everyDays`,Math.round(e/TT)):F(`every`,nT(e*1e3));function eE({id:e}){let t=R(Tc,{of:{id:e}}),n=t.data?.node?.__typename===`Process`?t.data.node:void 0;return v.jsxs(v.Fragment,{children:[v.jsx(s7,{notes:_w(t)}),n&&n.activity!==`ACTIVE`&&v.jsxs(`p`,{className:`notice`,role:`note`,children:[F(wT[n.activity]),` `,n.successor&&v.jsxs(v.Fragment,{children:[F(`successor`),` `,v.jsx(B,{to:{about:n.successor.id},children:n.successor.name})]})]}),n&&n.variants.length>0&&v.jsxs(`section`,{className:`variants`,children:[v.jsxs(`h2`,{children:[F(`variants`),` `,v.jsx(`small`,{children:n.variants.length})]}),v.jsx(a7,{list:n.variants,size:5,children:e=>e.map((e,t)=>v.jsxs(`p`,{children:[v.jsx(tE,{list:e.reads}),` → `,v.jsx(tE,{list:e.writes}),v.jsx(`small`,{className:`quiet`,children:[!E7(e)&&F(e.activity),e.intervalSeconds&&ET(e.intervalSeconds),e.firstSeen&&F(`firstRunAt`,co(e.firstSeen)),e.lastSeen&&F(`lastRunAt`,co(e.lastSeen))].filter(Boolean).join(` · `)})]},t))})]})]})}function tE({list:e}){return e.length===0?F(`runNone`):e.map((e,t)=>v.jsxs(`span`,{title:e.name,children:[t>0&&`, `,v.jsx(B,{to:{about:e.id},children:_u(e.name)})]},e.id))}function nE({label:e,busy:t,cancel:n}){return v.jsxs(`div`,{className:`links`,children:[v.jsx(`button`,{className:`action`,disabled:t,children:e}),v.jsx(`button`,{type:`button`,className:`quiet`,onClick:n,children:F(`cancel`)})]})}function rE({label:e,name:t,optional:n,options:r,choose:i}){return v.jsxs(`label`,{children:[e,v.jsxs(`select`,{name:t,required:!n,onChange:e=>i?.(e.target.value),children:[v.jsx(`option`,{value:``,children:F(`choose`)}),r.map(([e,t])=>v.jsx(`option`,{value:e,children:t},e))]})]})}var iE=e=>`${pu(e.namespace)}, ${e.region}`;function aE({node:e,optional:t=!1}){let[n,r]=f.useState(``),[i,a]=f.useState(``),o=R(gl,{text:f.useDeferredValue(n)},{enabled:n!==``,keep:!0}),s=o.data?.search.nodes.filter(e=>e.__typename===`DataStore`).filter(t=>t.id!==e.id)??[],c=s.find(e=>e.id===i)?.columns.nodes??[],l=e.__typename===`Column`&&c.length>0;return v.jsxs(v.Fragment,{children:[v.jsxs(`label`,{children:[F(`findSource`),` `,v.jsx(`input`,{type:`search`,value:n,onChange:e=>r(e.target.value)})]}),v.jsx(rE,{label:F(t?`flowSourceIfKnown`:`flowSource`),optional:t,name:l?``:`from`,choose:a,options:s.map(e=>[e.id,`${e.name} (${iE(e)})`])}),l&&v.jsx(rE,{label:F(`column`),name:`from`,options:c.map(e=>[e.id,e.path])},i),v.jsx(s7,{notes:_w(o)})]})}function oE({node:e}){let t=e.__typename===`Column`?`COLUMN`:`DATASTORE`,n=R(xs,{of:{id:e.id},granularity:t}),{nodes:r=[],edges:i=[]}=n.data?.lineage??{},a=r.map(e=>e.node).filter(t=>!t.restricted&&i.some(n=>n.from===t.id&&n.to===e.id));return v.jsxs(v.Fragment,{children:[v.jsx(rE,{label:F(`flowSource`),name:`from`,options:a.map(e=>[e.id,`${wu(e.name,`path`in e?e.path:null)} (${iE(e)})`])}),v.jsx(s7,{notes:_w(n),busy:n.isLoading})]})}var sE={DataStore:[`FLOW`,`OWNER`,`DESCRIPTION`,`TAG`],Column:[`FLOW`,`DESCRIPTION`,`TAG`],Process:[`OWNER`,`DESCRIPTION`,`TAG`]};function cE({node:e,tagging:t,busy:n,save:r,cancel:i}){let a=sE[e.__typename].flatMap(e=>[`DECLARE ${e}`,`REMOVE ${e}`]),[o,s]=f.useState(t?`DECLARE TAG`:a[0]),c=hd(e.description)?``:e.description??``,l=t=>{let[n,i]=o.split(` `),{from:a,value:s=null,why:c=null}=Object.fromEntries(new FormData(t));r({kind:i,action:n,of:{id:e.id},from:a?{id:a}:null,value:s,why:c})};return v.jsxs(`form`,{onSubmit:e=>{e.preventDefault(),l(e.currentTarget)},children:[v.jsxs(`label`,{children:[F(`correction`),v.jsx(`select`,{autoFocus:!0,value:o,onChange:e=>s(e.target.value),children:a.map(e=>v.jsx(`option`,{value:e,children:F(e)},e))})]}),o===`DECLARE FLOW`&&v.jsx(aE,{node:e}),o===`REMOVE FLOW`&&v.jsx(oE,{node:e}),o===`DECLARE OWNER`&&v.jsxs(`label`,{children:[F(`owner`),` `,v.jsx(`input`,{name:`value`,required:!0,maxLength:80}),` `,v.jsx(`small`,{children:F(`ownerHint`)})]}),o===`REMOVE OWNER`&&v.jsx(rE,{label:F(`owner`),name:`value`,options:e.owners.map(e=>[e,e])}),o===`DECLARE DESCRIPTION`&&v.jsxs(`label`,{children:[F(`description`),` `,v.jsx(`textarea`,{name:`value`,required:!0,rows:4,defaultValue:c})]}),o===`DECLARE TAG`&&v.jsx(lE,{}),o===`REMOVE TAG`&&v.jsx(uE,{node:e}),v.jsxs(`label`,{children:[F(`why`),` `,v.jsx(`input`,{name:`why`})]}),v.jsx(nE,{label:F(`save`),busy:n,cancel:i})]})}function lE(){let e=f.useId(),t=w9(),n=new Set([...t?.definitions.map(e=>e.name)??[],...t?.levels??[]]);return v.jsxs(`label`,{children:[F(`tag`),` `,v.jsx(`input`,{name:`value`,required:!0,list:e,autoComplete:`off`}),` `,v.jsx(`small`,{children:F(`tagHint`)}),v.jsx(`datalist`,{id:e,children:[...n].map(e=>v.jsx(`option`,{value:e},e))})]})}function uE({node:e}){let t=[...e.tags,...e.__typename===`DataStore`?e.columnTags:[]],n=[...new Set(t.map(e=>e.name))];return v.jsxs(v.Fragment,{children:[v.jsx(rE,{label:F(`tag`),name:`value`,options:n.map(e=>[e,e])}),v.jsx(`small`,{children:F(`exceptionHint`)})]})}var dE={DataStore:`correct`,Column:`correctColumn`,Process:`correctProcess`};function fE(e,t){return tn({mutationFn:e=>vd(Ss,{change:e}),networkMode:`always`,onSuccess:async()=>{await E9(e.id),await xd.invalidateQueries(),t?.()}})}function pE({node:e,editable:t}){let{mutate:n,error:r,variables:i,isPending:a}=fE(e);return e.declarations.length===0?null:v.jsxs(`section`,{className:`declarations`,children:[v.jsx(`h2`,{children:F(`declarations`)}),v.jsx(`ul`,{children:e.declarations.map((r,i)=>v.jsxs(`li`,{children:[v.jsx(`span`,{children:function(e,t){let n={FLOW:F(`declaredFlow`,e.from?wu(e.from.name,e.fromColumn):``),OWNER:F(`declaredOwner`,e.value??``),DESCRIPTION:F(`description`),TAG:F(e.removed?`tagException`:`declaredTag`,e.value??``),JOB:F(e.from?e.removed?`notSameJob`:`sameJobAs`:`ownJob`,e.of.name,e.from?.name??``)}[e.kind],r=e.column&&t.__typename!==`Column`?`${n} (${e.column})`:n;return e.removed&&e.kind!==`TAG`&&e.kind!==`JOB`?F(`removedFact`,r):r}(r,e)}),t&&v.jsx(`button`,{disabled:a,onClick:()=>n(hE(r,e)),children:F(`withdraw`)}),v.jsx(`small`,{children:[r.who,lo(r.time),r.why].filter(Boolean).join(` · `)})]},i))}),r&&v.jsx(o7,{error:r,retry:()=>n(i)})]})}function mE({node:e}){let[t,n]=f.useState(!1),{mutate:r,error:i,variables:a,isPending:o,reset:s}=fE(e,()=>n(!1)),c=e=>{s(),n(e)};return v.jsxs(`section`,{className:`declarations`,children:[t?v.jsx(cE,{node:e,tagging:t===`tag`,busy:o,save:r,cancel:()=>c(!1)}):v.jsxs(`div`,{className:`choices`,children:[v.jsxs(`button`,{className:`link`,onClick:()=>c(`tag`),children:[v.jsx(ua,{size:12,"aria-hidden":`true`}),` `,F(`DECLARE TAG`)]}),v.jsxs(`button`,{className:`link`,onClick:()=>c(`any`),children:[v.jsx(_i,{size:12,"aria-hidden":`true`}),` `,F(dE[e.__typename])]})]}),i&&v.jsx(o7,{error:i,retry:()=>r(a)})]})}function hE(e,{id:t,region:n,namespace:r,name:i}){return{kind:e.kind,action:`WITHDRAW`,of:e.kind===`JOB`?e.of:e.column?{region:n,namespace:r,name:i,column:e.column}:{id:t},from:e.from&&{region:e.from.region,namespace:e.from.namespace,name:e.from.name,column:e.fromColumn},value:e.value}}function gE(){let{mutate:e,error:t,variables:n,isPending:r}=tn({mutationFn:e=>e(),networkMode:`always`,onSuccess:()=>xd.invalidateQueries()});return{send:e,pending:r,error:t,failure:t&&v.jsx(o7,{error:t,retry:()=>e(n)})}}function _E({node:e}){let t=e.__typename===`Column`?e:void 0,n=R(ac,{of:{id:t?.dataStore.id??e.id}}),r=n.data?.flowFlags.filter(e=>!t||e.toColumn===t.path)??[],i=_w(n),a=gE(),o=({number:t},n)=>a.send(()=>vd(sc,{number:t,accept:n}).then(()=>E9(e.id)));return r.length===0&&i.length===0?null:v.jsxs(`section`,{className:`flags`,"aria-label":F(`openFlags`),children:[v.jsx(`h2`,{children:F(`openFlags`)}),v.jsx(s7,{notes:i}),r.map(e=>v.jsxs(`div`,{className:`notice`,children:[v.jsx(`b`,{children:function(e,t){let n=e.from&&wu(e.from.name,e.fromColumn),r=n?F(`flagged ${e.kind}`,n):F(`flag MISSING`);return t&&e.toColumn?`${r} (${e.toColumn})`:r}(e,!t)}),e.why&&v.jsx(`p`,{children:e.why}),v.jsx(`small`,{children:`${e.who} · ${lo(e.at)}`}),v.jsxs(`div`,{className:`links`,children:[v.jsx(`button`,{className:`link`,disabled:a.pending,title:F(e.from?`accept ${e.kind}`:`acceptOnly`),onClick:()=>o(e,!0),children:F(`accept`)}),v.jsx(`button`,{className:`link`,disabled:a.pending,onClick:()=>o(e,!1),children:F(`reject`)})]})]},e.number)),a.failure]})}function vE({node:e}){let[t,n]=f.useState(`closed`),r=gE();return v.jsxs(`section`,{className:`declarations`,children:[t===`open`?v.jsxs(v.Fragment,{children:[v.jsx(yE,{node:e,busy:r.pending,save:e=>r.send(()=>vd(oc,e).then(()=>n(`sent`))),cancel:()=>n(`closed`)}),r.failure]}):v.jsxs(`button`,{className:`link`,onClick:()=>n(`open`),children:[v.jsx(Sr,{size:12,"aria-hidden":`true`}),` `,F(`flagFlow`)]}),v.jsx(`p`,{className:`quiet`,role:`status`,children:t===`sent`&&F(`flagSent`)})]})}function yE({node:e,busy:t,save:n,cancel:r}){let[i,a]=f.useState(`WRONG`);return v.jsxs(`form`,{onSubmit:t=>{t.preventDefault();let{from:r,why:a}=Object.fromEntries(new FormData(t.currentTarget));n({kind:i,from:r?{id:r}:null,to:{id:e.id},why:a||null})},children:[v.jsxs(`label`,{children:[F(`flagKind`),v.jsxs(`select`,{autoFocus:!0,value:i,onChange:e=>a(e.target.value),children:[v.jsx(`option`,{value:`WRONG`,children:F(`flag WRONG`)}),v.jsx(`option`,{value:`MISSING`,children:F(`flag MISSING`)})]})]}),i===`WRONG`?v.jsx(oE,{node:e}):v.jsx(aE,{node:e,optional:!0}),v.jsxs(`label`,{children:[F(i===`WRONG`?`why`:`because`),` `,v.jsx(`input`,{name:`why`,required:i===`MISSING`})]}),v.jsx(nE,{label:F(`sendFlag`),busy:t,cancel:r})]})}var bE=(e,t)=>[e.startsWith(t)&&e[t.length],t.startsWith(e)&&t[e.length]].some(e=>e===`.`||e===`[`);function xE({nodes:e,edges:t},n,r){let[i,a]=r===`upstream`?[`to`,`from`]:[`from`,`to`],o=new Map(e.map(({node:e})=>[e.id,e])),s=e=>o.get(e)?.dataStore?.id??e,c=e=>o.get(e)?.path?.toLowerCase()??``,l=e=>e.to===s(e.to)&&e.kinds.some(e=>!su.includes(e)),u=Su(t.filter(e=>!e.coarse),e=>s(e[i])),d={hops:new Map([[n,0]]),edges:new Set},f=[{id:n,hops:0,allRows:!1}];for(let{id:e,hops:t,allRows:n}of f)for(let o of u.get(s(e))??[]){let s=o[i]===e||bE(c(o[i]),c(e)),u=r===`upstream`?l(o):n;!d.edges.has(o)&&(s||u)&&(d.edges.add(o),d.hops.has(o[i])||d.hops.set(o[i],t),d.hops.has(o[a])||d.hops.set(o[a],t+1),f.push({id:o[a],hops:t+1,allRows:l(o)}))}return d}function SE(e,t){let[n,r]=[xE(e,t,`upstream`),xE(e,t,`downstream`)],i=e.nodes.map(e=>({...e,upstream:n.hops.get(e.node.id)??null,downstream:r.hops.get(e.node.id)??null})).filter(e=>e.upstream!==null||e.downstream!==null);return{...e,nodes:i,edges:e.edges.filter(e=>n.edges.has(e)||r.edges.has(e))}}function CE(e,t){let n=new Set(e.filter(t).flatMap(e=>[e.from,e.to]));for(let r of e.filter(e=>!t(e)))n.delete(r.from),n.delete(r.to);return n}function wE({unseen:e},t,n,r){return(e?!n:t===0)?[]:[{kind:`info`,text:e?F(`unseenShown`):F(`unseenFolded`,t),title:F(`unseenHint`),action:()=>r({unseen:!e})}]}function TE(e){let t=new Map(e.flatMap(e=>e.nodes.map(({node:e})=>[e.id,e]))),n=e=>{let n=t.get(e);return n&&`dataStore`in n?n.dataStore.id:e},r=new Map;for(let i of e){let e=new Set(i.edges.filter(e=>e.probe===`SEEN`).map(e=>lu(e.from,n(e.to))));for(let{from:n,to:a,probe:o,sources:s}of i.edges){let[i,c]=[t.get(n),t.get(a)];if(!o||!i||!c)continue;let l=lu(n,a);if(o!==`SEEN`&&e.has(l))continue;let u=`${Tu(i)} → ${Tu(c)}`;r.set(l,{key:l,label:u,probe:o,nodes:[n,a,...s.flatMap(e=>e.process?.id??[])]})}}return[...r.values()].sort((e,t)=>Number(e9(e))-Number(e9(t))||e.label.localeCompare(t.label))}var EE=e=>e.trail.length>0||e.path!==``||e.compare,eD=e=>!e.unseen&&!EE(e),tD=(e,t,n,r)=>EE(e)?[]:wE(e,t,n.some(e9),r);function nD(e,t,n,r){let i=(e,i)=>mu(e,t.starts,i,e=>!n.has(e)&&!r.has(e)).keys(),a=new Set(e.trail.length>0?e.trail:[...i(t.before,e.up),...i(t.after,e.down)]);for(let i of e.grown){let e=i.slice(0,-1);if(!(r.has(e)||n.has(e)&&!a.has(e)))for(let n of(i.endsWith(`<`)?t.before:t.after).get(e)??[])r.has(n)||a.add(n)}for(let t of e.pinned)a.add(t);for(let t of e.hidden)a.delete(t);return a}function rD(e,t){let n={edges:[...t.edges.values()],starts:t.starts,storeOf:e=>e},[r,i]=[n9(n),new Set],a=e.path?new Set(t.nodes.keys()):nD(e,t,i,i);if(EE(e))return{shown:a,out:i,faded:r,folded:0,foreign:0};let o=new Set([``,...[...t.starts].map(e=>bu(t.nodes.get(e)))]),s=e=>!o.has(bu(t.nodes.get(e))),c=e.production?r9(n,s):i,l=t9(n,t=>E7(t)||t.sources.some(t=>t.process?.id===e.of)),u=new Set(l.size>t.starts.size?[...r.keys()].filter(e=>!l.has(e)):[]),[d,f]=[nD(e,t,i,c),nD(e,t,u,c)],p=[...a].filter(s).length;return{shown:e.inactive?d:f,out:c,faded:r,folded:d.size-f.size,foreign:p}}function iD(e,t){let n=SE(t,e.selected);if(EE(e)||n.edges.length===0)return{lineage:t,possible:0};let r=({node:e})=>`dataStore`in e?e.dataStore.id:e.id,i=new Set(n.nodes.flatMap(e=>[e.node.id,r(e)])),a=new Set(t.nodes.filter(e=>!i.has(e.node.id)).map(r)).size;return{lineage:e.possible||a===0?t:n,possible:a}}function aD(e,t){let{lineage:n,possible:r}=iD(e,t),i=new Map(n.nodes.map(({node:e})=>[e.id,e.__typename===`Column`?e.dataStore:e])),a=e=>i.get(e)?.id??e,o={edges:n.edges,starts:[e.selected],storeOf:a},s=n9(o);if(EE(e))return{lineage:n,faded:s,folded:0,foreign:0};let c=[``,bu(i.get(e.selected))],l=e=>!c.includes(bu(i.get(e))),u=r9(o,t=>e.production&&l(t)),d=s.size>0&&t9(o,E7).size>1,f=e=>d&&!u.has(e)&&s.has(a(e)),p=t=>!u.has(t)&&(e.inactive||!f(t)),m=e=>new Set([...i.keys()].filter(e).map(a)).size,h=n.nodes.filter(e=>p(e.node.id)),g=n.edges.filter(e=>p(e.from)&&p(e.to));return{lineage:{...n,nodes:h,edges:g},faded:s,folded:m(f),foreign:m(l),possible:r}}function oD(e,{folded:t,foreign:n,possible:r},i){let{inactive:a,production:o}=e,s=[];if(r&&s.push({kind:`info`,text:F(e.possible?`possibleShown`:`possibleFolded`,r),action:()=>i({possible:!e.possible,columnUp:-1,columnDown:-1})}),t>0){let e=F(a?`inactiveShown`:`inactiveFolded`,t);s.push({kind:`info`,text:e,action:()=>i({inactive:!a})})}if(n>0){let e=F(o?`foreignHidden`:`foreignShown`,n);s.push({kind:`info`,text:e,action:()=>i({production:!o})})}return s}function sD(e,t,n){let r={unimportant:n.unimportant,skipUnseen:eD(n)};return R(yl,{of:{id:e},asOf:t||null,dependencies:n.direct?su:null,...r},{enabled:e!==``})}function cD({operator:e,snippet:t},n){let r=e=>e.toLowerCase().replace(/["`[\]]/g,``).split(`.`).reverse(),[i,a]=[r(t?.split(/\s/)[0]??``),r(n)];return e===`SCAN`&&i.slice(0,a.length).every((e,t)=>e===a[t])}var lD=8;function uD({process:e,plan:t}){let n=z(),r=fu(n.selected)?n.selected:``,i=(sD(r,h9(n)??``,n).data?.lineage)?.edges.filter(t=>t.sources.some(t=>t.process?.id===e)).map(e=>e.to)??[],a=i.includes(r)?[r]:[...new Set(i)].slice(0,lD),o=Et({queries:a.map(e=>{let t={of:{id:e},asOf:h9(n),dependencies:su};return{queryKey:[`InputsOfColumn`,t],queryFn:()=>vd(bs,t)}})}),s=o.flatMap(e=>e.data?.lineage??[]),c=new Map(s.flatMap(e=>e.nodes.map(({node:e})=>[e.id,e]))),{way:l,exact:u}=function(e,t){let n=new Set,r=!0;for(let{table:i,operators:a}of t){let t=a.some(e=>e.snippet!==null),o=new Set;for(let n of e){let e=n.inputs.some(e=>o.has(e)),r=a.some(e=>e.kind===n.operator&&e.snippet===n.snippet);(t?r&&(e||n.inputs.length===0)||e&&n.operator===`WRITE`:e||cD(n,i))&&o.add(n.number)}for(let e of o)n.add(e);r&&=t}return{way:n,exact:r}}(t,s.flatMap(e=>e.edges).flatMap(t=>t.sources.filter(t=>t.process?.id===e).map(e=>({...e,table:c.get(t.from)?.name??``})))),d=a.flatMap(e=>c.get(e)??[]).map(e=>`path`in e?e.path:e.name);return v.jsxs(`section`,{className:`plan`,"aria-label":F(`operators`),children:[v.jsx(`h2`,{children:F(`operators`)}),v.jsx(s7,{notes:_w(...o)}),l.size>0&&v.jsx(`p`,{className:`legend`,children:F(u?`wayOf`:`wayOfTables`,d.join(`, `))}),function(e){let t=new Map(e.map(e=>[e.number,e])),n=new Set,r=e=>{let i=[];for(let a=t.get(e);a;a=t.get(a.inputs[0]??-1)){let e=n.has(a.number)&&a.inputs.length>0;if(n.add(a.number),i.push({operator:a,repeated:e,branches:e?[]:a.inputs.slice(1).map(r)}),e)break}return i},i=new Set(e.flatMap(e=>e.inputs));return e.filter(e=>!i.has(e.number)).map(e=>r(e.number))}(t).map(e=>v.jsx(fD,{items:e,way:l},e[0].operator.number))]})}function dD({operator:e,snippet:t},n){let r=e===`JOIN`&&n?.snippet;return(r&&t?.startsWith(r)?t.slice(r.length).trim():t)??``}function fD({items:e,way:t}){return v.jsx(`ol`,{children:e.map(({operator:n,branches:r,repeated:i},a)=>{let o=e[a+1]?.operator,s=t.has(n.number),c=s&&o&&t.has(o.number);return v.jsxs(`li`,{className:`${s?`passed`:``} ${c?`fed`:``}`,children:[v.jsxs(`div`,{className:`operator`,title:n.snippet??``,"aria-current":s,children:[v.jsx(`b`,{children:so(n.operator)}),` `,i&&v.jsxs(`small`,{children:[F(`drawnAbove`),` `]}),v.jsx(`code`,{children:dD(n,o)})]}),v.jsx(`div`,{className:`tip`}),r.map((e,n)=>v.jsx(fD,{items:e,way:t},n))]},n.number)})})}var pD=5;function mD({node:e,editable:t,always:n}){let r=R(Cs,{of:{id:e.id}}).data?.node,{mutate:i,error:a,variables:o,isPending:s}=tn({mutationFn:e=>vd(Ss,{change:e}),networkMode:`always`,onSuccess:()=>xd.invalidateQueries()});if(!r||r.__typename===`Column`)return null;let c=r.__typename===`Process`,l=c&&t?r.writes.flatMap(e=>e.producers):[],u=[...new Map(l.map(e=>[e.id,e])).values()].filter(t=>t.id!==e.id&&!(t=>e.declarations.some(e=>e.kind===`JOB`&&e.from?.name===t))(t.name)),d=u.length<=pD?u:[];if(r.reportedBy.length<2&&d.length===0&&!n)return null;let f=(e,t)=>v.jsx(`button`,{disabled:s,onClick:()=>i({kind:`JOB`,...t}),children:e});return v.jsxs(`section`,{className:`declarations`,children:[v.jsx(`h2`,{children:F(`reportedBy`)}),v.jsx(`ul`,{children:r.reportedBy.map((n,r)=>v.jsxs(`li`,{className:n.until?`history`:``,children:[v.jsxs(`span`,{children:[v.jsx(`b`,{children:F(`authority ${n.authority}`)}),` `,n.name.id===e.id?n.origin:n.name.name]}),c&&t&&n.evidence&&f(F(`splitOff`),{action:`REMOVE`,of:{id:n.name.id}}),v.jsx(`small`,{children:function(e){let t=e.facts.filter(t=>!e.overruled.includes(t)).map(e=>F(`fact ${e}`)),n=e.until?F(`reportedUntil`,lo(e.until)):e.since&&F(`reportedSince`,lo(e.since));return[t.join(`, `),n,e.evidence].filter(Boolean).join(` · `)}(n)})]},r))}),d.length>0&&v.jsx(`h2`,{children:F(`otherWriters`)}),v.jsx(`ul`,{children:d.map(t=>v.jsxs(`li`,{children:[v.jsx(`span`,{children:t.name}),v.jsxs(`span`,{className:`choices`,children:[f(F(`sameJob`),{action:`DECLARE`,of:{id:t.id},from:{id:e.id}}),f(F(`anotherJob`),{action:`REMOVE`,of:{id:e.id},from:{id:t.id}})]})]},t.id))}),a&&v.jsx(o7,{error:a,retry:()=>i(o)})]})}var hD=new Map([...Object.entries({DATABASE:`PostgreSQL:postgres,PostgreSQL,MySQL,MariaDB,Oracle,SQL Server:sqlserver,SQL Server:mssql,SQLite,Db2,MongoDB,Cassandra,HBase,Elasticsearch,SQL`,WAREHOUSE:`Hive,Doris,StarRocks,Trino,Presto,Impala,Spark,Snowflake,BigQuery,Redshift,ClickHouse,DuckDB,Databricks,Teradata,Vertica,Iceberg,Athena:awsathena`,TOPIC:`Kafka,Pulsar,Kinesis,RabbitMQ`,KEY_VALUE:`Redis,Memcached`,FILE:`S3,S3:s3a,HDFS,Cloud Storage:gs,SFTP,FTP,OSS`,DASHBOARD:`Superset,Metabase,Grafana,Tableau,Looker`}).flatMap(([e,t])=>t.split(`,`).map(t=>{let[n=``,r=n.toLowerCase()]=t.split(`:`);return[r,{name:n,icon:e}]})),[`http`,{name:F(`web`),icon:`PAGE`}],[`https`,{name:F(`web`),icon:`PAGE`}],[`service`,{name:F(`services`),icon:`ENDPOINT`}],[`file`,{name:F(`files`),icon:`FILE`}]]),gD=e=>hD.get(e??``)??{name:e??``,icon:`GROUP`},_D=e=>/^(https?|service|file)$/.test(e??``)?``:gD(e).name,vD=({platform:e,namespace:t})=>e??/^([a-z0-9+-]+):\/\//.exec(t)?.[1]??null;function yD(e){let t=o9(e);return t===`certain`?void 0:F(t===`loads`?`onlyLoads`:`possible`)}function bD({node:e,tags:t}){if(t.length===0)return null;let n=t.filter(e=>e.why===null),r=t.filter(e=>e.why!==null),i=e.__typename===`DataStore`?e.columnTags.filter(e=>o9(e)===`certain`):[],a=e=>o9(e)===`loads`?i.find(t=>t.name===e.name):void 0;return v.jsxs(`section`,{className:`tag-list`,"aria-label":F(`tags`),children:[n.length>0&&v.jsx(`p`,{className:`tags`,children:n.map((e,t)=>v.jsx(xD,{tag:e},t))}),r.map((t,n)=>v.jsxs(`div`,{children:[v.jsxs(`p`,{className:`tags`,children:[v.jsx(xD,{tag:a(t)??t}),v.jsx(`small`,{children:[a(t)?F(`alsoLoads`):yD(t),t.level!==t.name&&t.level,t.why].filter(Boolean).join(` · `)})]}),t.from&&v.jsx(SD,{id:e.id,tag:t.name})]},n))]})}function xD({tag:e}){let t=l9([e],T9())!==``,n=yD(e);return v.jsx(`span`,{className:`${t?`violet`:``} ${n?`possible`:``}`,title:n,children:e.value?`${e.name}=${e.value}`:e.name})}function SD({id:e,tag:t}){let n=R(rc,{of:{id:e},tag:t}),r=n.data?.tagged.places.find(t=>t.node.id===e)?.path.slice(0,-1)??[];return v.jsxs(v.Fragment,{children:[v.jsx(s7,{notes:_w(n),busy:n.isLoading}),r.length>0&&v.jsx(`ol`,{"aria-label":F(`tagPath`,t),children:r.map(e=>v.jsx(`li`,{children:v.jsxs(`button`,{onClick:()=>e.__typename===`Column`?pf(e.dataStore.id,e.id):pf(e.id),children:[v.jsx(sw,{kind:xu(e),size:12}),` `,Tu(e)]})},e.id))})]})}function CD(e){let t=e=>`"${e.replace(/^[\s=+@＝＋＠－-]/,`'$&`).replaceAll(`"`,`""`)}"`;return`﻿`+e.map(e=>e.map(t).join(`,`)+`\r
`).join(``)}var wD=e=>/^https?:\/\//i.test(e);function TD({owners:e,producers:t=[]}){let n=e.length>0?e:[...new Set(t.flatMap(e=>e.owners))].sort();return{names:n,ofJobs:n.length>e.length}}function ED(...e){let t=[...e,`headwater`].filter(Boolean).join(` · `);f.useEffect(()=>(document.title=t,()=>void(document.title=`headwater`)),[t])}var eO=()=>new URL(`.`,location.origin+location.pathname).href.slice(0,-1),tO=e=>/^[\w:/.,=-]+$/.test(e)?e:`'${e.replaceAll(`'`,`'\\''`)}'`;function nO(){let[e,t]=f.useState(!1);return[e,async e=>{try{await navigator.clipboard.writeText(e)}catch{prompt(F(`copyByHand`),e);return}t(!0),setTimeout(()=>t(!1),1500)}]}function rO(){let e=tO(eO());return v.jsxs(`section`,{className:`first-steps`,children:[v.jsx(`h1`,{children:F(`nothing`)}),v.jsx(iO,{purpose:F(`stepScan`),text:`headwater scan --server ${e} .`}),v.jsx(iO,{purpose:F(`stepOpenLineage`),text:`export OPENLINEAGE_URL=${e}`}),v.jsx(iO,{purpose:F(`stepLoad`),text:`headwater load --server ${e} events.ndjson`}),v.jsx(`p`,{className:`quiet`,children:F(`stepToken`)})]})}function iO({purpose:e,text:t}){let[n,r]=nO();return v.jsxs(`div`,{role:`group`,"aria-label":e,children:[v.jsx(`p`,{children:e}),v.jsxs(`div`,{className:`command`,children:[v.jsx(`code`,{children:t}),v.jsxs(`button`,{onClick:()=>void r(t),children:[v.jsx(n?En:pr,{size:14,"aria-hidden":`true`}),` `,F(n?`copied`:`copy`)]})]})]})}var aO=oo({state:[`State`,`状態`,`状态`],unresolved:[`Not resolved`,`未解決`,`未解决`],OPEN:[`Open`,`未対応`,`待处理`],ACKNOWLEDGED:[`Acknowledged`,`確認済み`,`已确认`],MUTED:[`Muted`,`ミュート中`,`已静音`],RESOLVED:[`Resolved`,`解決済み`,`已解决`],history:[`Incident history`,`インシデントの履歴`,`事件历史`],addDeadline:[`Add a deadline`,`期限を追加`,`添加截止时间`],editDeadline:[`Change or remove this deadline`,`この期限を変更・削除`,`修改或删除此截止时间`],nextDue:[`Next due at {0} in {1}`,`次の期限は {1} の {0}`,`下次截止时间为 {1} 的 {0}`],tableOrJob:[`Table or job`,`テーブルまたはジョブ`,`表或作业`],events:[`Events`,`イベント`,`事件`],failures:[`failed runs`,`実行の失敗`,`运行失败`],delays:[`delays`,`遅延`,`延迟`],badData:[`failed tests and row drops`,`テストの失敗と行数の急減`,`测试失败和行数骤降`],changes:[`changes`,`変更`,`变更`],whyItMatters:[`Why it matters`,`重要な理由`,`重要原因`],remove:[`Remove`,`削除`,`删除`],removeForGood:[`Remove it and its signatures`,`承諾とともに削除`,`连同签署一起删除`],whatChanged:[`What changed?`,`何が変わった？`,`有什么变更？`],incidentCount:[`{0} {incident|incidents}.`,`インシデント {0} 件。`,`{0} 个事件。`],atLeastIncidents:[`At least {0} {incident|incidents}. There may be more that could not be checked.`,`インシデント {0} 件以上。確認できなかったものがある可能性があります。`,`至少 {0} 个事件。可能还有未能检查到的事件。`],period:[`Resolved in`,`解決時期`,`解决时间`],lastDays:[`the last {0} days`,`過去 {0} 日間`,`过去 {0} 天`],assignee:[`Assignee`,`担当者`,`处理人`],assignedTo:[`Assigned to {0}`,`担当: {0}`,`已指派给 {0}`],mutedUntil:[`Muted until {0}`,`{0} までミュート`,`静音至 {0}`],noMatch:[`No known incident matches the filters.`,`条件に一致するインシデントは見つかりません。`,`未找到符合筛选条件的事件。`],acknowledge:[`Acknowledge`,`確認`,`确认`],unacknowledge:[`Withdraw acknowledgement`,`確認を取り消す`,`撤销确认`],assign:[`Assign`,`割り当て`,`指派`],unassign:[`Unassign`,`割り当てを解除`,`取消指派`],mute:[`Mute`,`ミュート`,`静音`],unmute:[`Unmute`,`ミュートを解除`,`取消静音`],save:[`Save`,`保存`,`保存`],note:[`Note (optional)`,`メモ（任意）`,`备注（可选）`],muteFor:[`Mute for`,`ミュート期間`,`静音时长`],hours:[`{0} {hour|hours}`,`{0} 時間`,`{0} 小时`],days:[`{0} {day|days}`,`{0} 日`,`{0} 天`],otherTime:[`Until a time…`,`日時を指定…`,`指定时间…`],until:[`Until`,`終了日時`,`截止时间`],actions:[`{0} {action|actions}`,`対応 {0} 件`,`{0} 条处理记录`],ACKNOWLEDGE:[`Acknowledged`,`確認しました`,`已确认`],UNACKNOWLEDGE:[`Withdrew the acknowledgement`,`確認を取り消しました`,`已撤销确认`],UNASSIGN:[`Removed the assignment`,`割り当てを解除しました`,`已取消指派`],UNMUTE:[`Unmuted`,`ミュートを解除しました`,`已取消静音`],needsEditor:[`You need the editor or admin role to acknowledge, assign or mute incidents.`,`確認、割り当て、ミュートには editor または admin ロールが必要です。`,`需要 editor 或 admin 角色才能确认、指派或静音事件。`],runChart:[`Duration of each run`,`実行ごとの所要時間`,`每次运行的耗时`],started:[`Started`,`開始`,`开始时间`],duration:[`Duration`,`所要時間`,`耗时`],rows:[`Rows`,`行数`,`行数`],error:[`Error`,`エラー`,`错误`],notEnded:[`not ended`,`未終了`,`未结束`]}),oO={failures:[`FAILED_RUN`],delays:[`MISSING_RUN`,`LATE_PARTITION`,`DEADLINE_AT_RISK`],badData:[`FAILED_TEST`,`ROW_DROP`],changes:[`SCHEMA_CHANGE`,`TAG_CHANGE`,`DESCRIPTION_CHANGE`,`SQL_CHANGE`,`PLANNED_CHANGE`,`TAG_SPREAD`]},sO=Object.keys(oO);function cO(e){return sO.flatMap(t=>{let n=oO[t],r=n.filter(t=>e.includes(t));return r.length===n.length?[aO(t)]:r.map(e=>e.toLowerCase().replaceAll(`_`,` `))}).join(`, `)}var lO=f.lazy(()=>ud(()=>import(`./preview-CXXyGjwT.js`).then(e=>e.r).then(e=>()=>({default:e.Preview})),__vite__mapDeps([4,1,2,5]),import.meta.url)),uO=`notify: [{name: on-call, kind: slack, urlFile: /etc/headwater/slack.url}]`;function dO({node:e}){let[t,n]=f.useState(!1);return v.jsxs(`details`,{className:`settings`,onToggle:e=>n(e.currentTarget.open),children:[v.jsx(`summary`,{children:F(`watch`)}),t&&v.jsx(fO,{node:e})]})}function fO({node:{id:e,namespace:t,name:n},done:r}){let[i,a]=f.useState(sO),[o,s]=f.useState(!0),c=i.flatMap(e=>oO[e]),l=R(xc,{of:{id:e}}),u=l.data?.notificationReceivers,d=gE(),p=t=>{t.preventDefault();let n=new FormData(t.currentTarget),i={of:{id:e},receiver:n.get(`receiver`),upstream:o,events:c};d.send(()=>vd(Sc,{rule:i}).then(r))};return v.jsxs(v.Fragment,{children:[v.jsx(s7,{notes:_w(l),busy:l.isLoading}),v.jsx(`ul`,{children:l.data?.notificationRules.map(({name:e,receiver:t,upstream:n,events:r})=>v.jsxs(`li`,{className:`rule`,children:[F(n?`watchedUpstream`:`watched`,t),` `,v.jsx(`small`,{children:cO(r)}),v.jsx(`button`,{className:`link`,onClick:()=>d.send(()=>vd(Cc,{name:e})),children:F(`unwatch`)})]},e))}),u?.length===0&&v.jsxs(v.Fragment,{children:[v.jsx(iO,{purpose:F(`noReceivers`),text:uO}),v.jsx(iO,{purpose:F(`tryWatching`),text:[`headwater notify dry-run --upstream --server`,...[eO(),t,n].map(tO)].join(` `)})]}),u&&u.length>0&&v.jsxs(`form`,{onSubmit:p,children:[v.jsx(`select`,{name:`receiver`,"aria-label":F(`receiver`),children:u.map(e=>v.jsx(`option`,{children:e.name},e.name))}),v.jsxs(`label`,{className:`check`,children:[v.jsx(`input`,{type:`checkbox`,checked:o,onChange:e=>s(e.target.checked)}),` `,F(`alsoUpstream`)]}),sO.map(e=>v.jsxs(`label`,{className:`check`,children:[v.jsx(`input`,{type:`checkbox`,checked:i.includes(e),onChange:t=>a(t.target.checked?[...i,e]:i.filter(t=>t!==e))}),` `,aO(e)]},e)),v.jsx(`button`,{className:`action`,disabled:d.pending||i.length===0,children:F(`watch`)})]}),d.failure,u?.[0]&&c.length>0&&v.jsx(f.Suspense,{children:v.jsx(lO,{name:n,rule:{of:{id:e},receiver:u[0].name,upstream:o,events:c}})})]})}function pO({node:e,hasFlags:t}){let n=e.__typename!==`Column`&&!e.deletedAt;return v.jsxs(v.Fragment,{children:[n&&v.jsx(dO,{node:e}),n&&v.jsx(vT,{id:e.id,name:e.name}),n&&v.jsx(`p`,{children:v.jsx(B,{className:`text-link`,to:{of:e.id,table:`down`,change:`DATA`,tab:`backfill`},children:F(`backfill`)})}),v.jsx(mE,{node:e}),t&&v.jsx(vE,{node:e})]})}var mO=f.lazy(()=>ld(()=>import(`./markdown-BwBy6Hu-.js`),[],import.meta.url)),hO=/[`*[|#\n]|__|https?:/,gO=1e4,[_O,vO,yO]=[60,900,14];function bO({text:e}){let[t,n]=f.useState(!1);if(!e)return null;if(hd(e))return v.jsx(`p`,{className:`quiet`,children:e});let r=e.length>vO||e.split(`
`).length>yO,i=v.jsx(`p`,{className:`plain`,children:e});return v.jsxs(`div`,{className:`description`,children:[v.jsx(`div`,{className:r&&!t?`folded`:``,onFocus:()=>n(!0),children:hO.test(e)&&e.length<=gO?v.jsx(f.Suspense,{fallback:i,children:v.jsx(mO,{text:e})}):i}),r&&v.jsx(`button`,{className:`link`,"aria-expanded":t,onClick:()=>n(!t),children:F(t?`showLess`:`showAll`)})]})}function xO({id:e,text:t}){let[n,r]=Ed(`description of ${e}`,!1);return n||!t||t.length<=_O&&!hO.test(t)?v.jsx(bO,{text:t}):v.jsx(`button`,{className:`one-line`,"aria-expanded":!1,title:F(`showAll`),onClick:()=>r(!0),children:td(t)||t})}function SO(e,t){for(let n=e.lastIndexOf(`.`);n>0;n=e.lastIndexOf(`.`,n-1))if(t.has(e.slice(0,n).toLowerCase()))return e.slice(0,n);return``}function CO(e,t){let n=new Set(e.map(e=>e.path.toLowerCase())),r=new Map;for(let t of e){let e=SO(t.path,n),i=r.get(e.toLowerCase())??[];i.push({column:t,name:t.path.slice(e?e.length+1:0)}),r.set(e.toLowerCase(),i)}let i=(e,n)=>(r.get(e)??[]).flatMap(({column:e,name:a})=>{let o=e.path.toLowerCase(),s=o?r.get(o)?.length??0:0,c={column:e,name:a,depth:n,fields:s,isOpen:s>0&&t(e)};return c.isOpen?[c,...i(o,n+1)]:[c]});return i(``,0)}function wO({column:e,fields:t}){let n=e.type?.toLowerCase();return t>0?n?.replace(/\s*[<(].*[>)]/s,``):n}function TO(e,t=!1){let[n,r]=f.useState({}),i=e=>`${t} ${e.id}`,a=CO(e,e=>n[i(e)]??t),o=a.some(e=>e.fields>0);return[a,({column:e,depth:t,fields:a,isOpen:s})=>o&&v.jsx(`span`,{className:`field-handle`,style:{marginLeft:14*Math.min(t,8)},children:a>0&&v.jsx(`button`,{"aria-expanded":s,"aria-label":F(`fieldsOf`,e.path),title:F(`fieldsOf`,e.path),onClick:()=>r({...n,[i(e)]:!s}),children:s?v.jsx(tr,{size:14,"aria-hidden":`true`}):v.jsx(rr,{size:14,"aria-hidden":`true`})})})]}function EO({text:e}){return v.jsx(`span`,{children:e.length<24?e:e.split(/(?<=[._/])(?![._/])/).map((e,t)=>v.jsxs(f.Fragment,{children:[e,v.jsx(`wbr`,{})]},t))})}function ek({tests:e}){return v.jsx(a7,{list:e,size:500,children:t=>v.jsxs(`table`,{className:`test-list stacking`,children:[e.every(e=>e.outcome===`unknown`)&&v.jsx(`caption`,{className:`quiet`,children:F(`noTestResults`)}),v.jsx(`thead`,{children:v.jsxs(`tr`,{children:[v.jsx(`th`,{children:F(`name`)}),v.jsx(`th`,{children:F(`columns`)}),v.jsx(`th`,{children:F(`arguments`)})]})}),v.jsx(`tbody`,{children:t.map((e,t)=>v.jsx(tk,{test:e},t))})]})})}function tk({test:e}){let{name:t,label:n,outcome:r,columns:i,sql:a}=e;return v.jsxs(`tr`,{children:[v.jsxs(`td`,{children:[v.jsx(`b`,{children:v.jsx(EO,{text:n})}),` `,r!==`unknown`&&v.jsx(`span`,{className:r,children:F(`test ${r}`)}),t!==n&&v.jsx(`small`,{children:v.jsx(EO,{text:t})})]}),v.jsx(`td`,{children:i.join(`, `)}),v.jsxs(`td`,{children:[e.arguments.map(({name:e,value:t})=>v.jsxs(`div`,{children:[v.jsxs(`span`,{className:`quiet`,children:[e,`:`]}),` `,v.jsx(`code`,{children:t})]},e)),a&&v.jsx(`code`,{children:a.trim().replace(/\n\s*\n/g,`
`)})]})]})}var nk={passed:`✓ `,failed:`✗ `,unknown:``};function rk({tests:e}){return e.map((e,t)=>v.jsx(`span`,{className:e.outcome===`failed`?`red`:``,title:[`${e.name}: ${F(`test ${e.outcome}`)}`,...e.arguments.map(e=>`${e.name}: ${e.value}`)].join(`
`),children:v.jsx(`button`,{onClick:()=>df({tab:`tests`}),children:nk[e.outcome]+e.label})},t))}var ik=8;function ak({id:e,isWritten:t,tests:n}){let{filter:r}=z(),i=f.useDeferredValue(r.trim().toLowerCase()),a=R(ls,{of:{id:e}}),o=R(L,{of:{id:e}}).data?.usage,s=a.data?.node,c=s&&`columns`in s?s.columns.nodes:[],l=c.filter(e=>i.split(` `).every(t=>(e=>[e.path,e.type,e.description,...e.tags.map(e=>e.name)].join(` `).toLowerCase())(e).includes(t))),[u,d]=TO(l,i!==``);if(a.error&&!s)return v.jsx(o7,{error:a.error,retry:()=>void a.refetch()});if(!s||!(`columns`in s))return v.jsx(i7,{});let p=Su(n.flatMap(e=>e.columns.map(t=>({...e,column:t}))),e=>e.column.toLowerCase()),m=o?.logged?new Map(o.columns.map(e=>[e.path.toLowerCase(),e.reads])):void 0,{totalCount:h}=s.columns,g=c.some(e=>e.type),_=c.some(e=>p.has(e.path.toLowerCase()));return v.jsxs(v.Fragment,{children:[v.jsxs(`div`,{className:`fields`,children:[v.jsx(`input`,{type:`search`,value:r,placeholder:F(`filterColumns`),"aria-label":F(`filterColumns`),onChange:e=>df({filter:e.target.value},!0)}),i&&v.jsx(`span`,{role:`status`,children:F(`hopsOf`,l.length,c.length)})]}),v.jsx(s7,{notes:_w(a)}),v.jsx(a7,{list:u,size:500,children:n=>v.jsxs(`table`,{className:`column-list stacking`,children:[v.jsx(`thead`,{children:v.jsxs(`tr`,{children:[v.jsx(`th`,{className:`name`,children:F(`name`)}),g&&v.jsx(`th`,{className:`type`,children:F(`type`)}),v.jsx(`th`,{className:`meaning`,children:F(`description`)}),_&&v.jsx(`th`,{className:`tests`,children:F(`tests`)}),o&&m&&v.jsxs(`th`,{className:`reads number`,children:[F(`queries`),` `,v.jsx(`small`,{children:F(`inLoggedDays`,o.days.length)})]}),v.jsx(`th`,{className:`questions-of`,children:F(`lineage`)})]})}),v.jsx(`tbody`,{children:n.map(n=>{let r=n.column;return v.jsxs(`tr`,{children:[v.jsxs(`td`,{children:[d(n),r.restricted&&v.jsx(aw,{}),` `,v.jsx(B,{to:{of:e,selected:r.id},children:v.jsx(EO,{text:n.name})})]}),g&&v.jsx(`td`,{className:`quiet`,children:wO(n)}),v.jsxs(`td`,{className:`meaning`,children:[u.length>ik?v.jsx(xO,{id:r.id,text:r.description}):v.jsx(bO,{text:r.description}),v.jsx(`span`,{className:`tags`,children:r.tags.map((e,t)=>v.jsx(xD,{tag:e},t))})]}),_&&v.jsx(`td`,{children:v.jsx(`span`,{className:`tags`,children:v.jsx(rk,{tests:p.get(r.path.toLowerCase())??[]})})}),m&&v.jsx(`td`,{className:`number`,children:(m.get(r.path.toLowerCase())??0).toLocaleString(ro)}),v.jsxs(`td`,{className:`questions-of`,children:[t&&v.jsx(B,{to:{of:e,selected:r.id,table:`up`},children:F(`howComputed`)}),v.jsx(B,{to:{of:e,selected:r.id,table:`down`,change:`DROP`},children:F(`whatBreaks`)})]})]},r.id)})})]})}),h>c.length&&v.jsx(`p`,{className:`warning`,children:F(`moreColumns`,h-c.length)}),o&&o.readsOfUnknownColumns>0&&v.jsx(`p`,{className:`warning`,children:F(`unknownColumns`,o.readsOfUnknownColumns)})]})}var ok=({nodes:e})=>new Map(e.flatMap(({node:e})=>e.__typename===`Process`?[]:[[e.id,e.__typename===`Column`?e.dataStore:e]])),sk={DASHBOARD:`dashboards`,PAGE:`pages`,ENDPOINT:`endpoints`},ck=Object.keys(sk);function lk({id:e}){let t=z(),n={of:{id:e},granularity:fu(e)?`COLUMN`:`DATASTORE`,kinds:ck,asOf:!t.compare&&t.at||null,unimportant:t.unimportant},r=R(El,{...n,skipUnseen:!0}),i=(r.data?.lineage.hidden.unseen??0)>0,a=R(El,{...n,skipUnseen:!1},{enabled:i}),o=f.useMemo(()=>r.data?function(e,t,n){let r=new Map([...ok(n),...ok(t)]),i=e=>new Set([...e].map(e=>r.get(e)?.id)),a=i(ok(t).keys()),o=fu(e)?i(xE(t,e,`downstream`).hops.keys()):a,s=Su(n.edges,e=>r.get(e.to)?.id),c=new Map([...r.values()].map(e=>[e.id,e]));return c.delete(r.get(e)?.id??e),[...c.values()].map(e=>{let t=o.has(e.id)?`traced`:a.has(e.id)?`possible`:`unseen`;return{store:e,certainty:t,probe:{traced:[`SEEN`],possible:[],unseen:[`UNDECIDED`,`NOT_SEEN`]}[t].find(t=>s.get(e.id)?.some(e=>e.probe===t))}}).sort((e,t)=>e.store.name.localeCompare(t.store.name))}(e,r.data.lineage,(a.data??r.data).lineage):[],[e,r.data,a.data]),s=_w(r,a);return!o.some(e=>e.store.kind in sk)&&s.length===0?null:v.jsxs(`div`,{className:`destinations`,children:[v.jsx(s7,{notes:s}),ck.map(e=>v.jsx(uk,{title:F(sk[e]),list:o.filter(t=>t.store.kind===e)},e))]})}function uk({title:e,list:t}){if(t.length===0)return null;let n=e=>t.filter(t=>t.certainty===e),[r,i,a]=[n(`traced`),n(`possible`),n(`unseen`)];return v.jsxs(`section`,{className:`dashboards`,"aria-label":e,children:[v.jsxs(`h2`,{children:[e,` `,r.length<t.length?v.jsx(`small`,{children:F(`tracedCount`,r.length)}):v.jsx(w7,{of:t.length})]}),v.jsx(dk,{list:r}),i.length>0&&v.jsxs(`details`,{children:[v.jsx(`summary`,{children:F(`possibleCount`,i.length)}),v.jsx(dk,{list:i})]}),a.length>0&&v.jsxs(`details`,{children:[v.jsx(`summary`,{title:F(`unseenHint`),children:F(`unseenCount`,a.length)}),v.jsx(dk,{list:a})]})]})}function dk({list:e}){return e.length===0?null:v.jsx(a7,{list:e,size:25,children:e=>v.jsx(`ul`,{children:e.map(e=>v.jsx(fk,{destination:e},e.store.id))})})}function fk({destination:{store:e,probe:t}}){let n=gu(e.name)[1],r=e.kind===`DASHBOARD`,i=TD(e).names.join(`, `)||(r?F(`noOwner`):``);return v.jsxs(`li`,{children:[v.jsxs(`button`,{onClick:()=>pf(e.id),title:`${e.namespace} ${e.name}`,children:[v.jsx(sw,{kind:e.kind,size:13}),v.jsx(`span`,{children:r?n:e.name}),v.jsx(`small`,{children:t?F(`probe ${t}`):i})]}),e.url&&wD(e.url)&&v.jsx(`a`,{href:e.url,target:`_blank`,rel:`noreferrer`,title:e.url,"aria-label":F(`openDashboard`,n),children:v.jsx(vr,{size:13,"aria-hidden":`true`})})]})}var pk=e=>typeof e==`string`?e:``;function mk({node:e,past:t}){let{data:n}=R(tu,{of:{id:e.id}},{enabled:!t}),r=!t&&n?.node?.facets?.task||{},[i,a,o]=[pk(r.file),pk(r.url),pk(r.timeZone)],s=e=>e&&(o?`${e} (${o})`:e),c=[[`file`,wD(a)&&v.jsxs(`a`,{href:a,target:`_blank`,rel:`noreferrer`,children:[i||a,` `,v.jsx(vr,{size:12,"aria-hidden":`true`})]})||i!==e.name&&i],[`schedule`,s(pk(r.schedule))],[`deadline`,s(pk(r.deadline))],[`priority`,pk(r.priority)],[`version`,pk(r.version)]].filter(([,e])=>e),l=e.tags.find(e=>e.name===hw),u=Array.isArray(r.problems)?r.problems.map(pk):[l?.value];return c.length===0&&!l?null:v.jsxs(`section`,{className:`task`,children:[v.jsx(`h2`,{children:F(`task`)}),c.length>0&&v.jsx(`dl`,{children:c.map(([e,t])=>v.jsxs(f.Fragment,{children:[v.jsx(`dt`,{children:F(e)}),v.jsx(`dd`,{children:t})]},e))}),l&&v.jsxs(`div`,{className:`notice`,role:`note`,children:[v.jsx(`b`,{children:F(`incomplete`)}),v.jsx(`ul`,{children:u.map((e,t)=>v.jsx(`li`,{children:e},t))})]})]})}var hk=864e5,gk=160;function _k({need:{statement:e}}){return e?e.length<=gk?v.jsx(`code`,{children:e}):v.jsxs(`details`,{children:[v.jsx(`summary`,{children:F(`statement`)}),v.jsx(`code`,{children:e})]}):null}function vk({need:e}){let t=e.callsPerDay?.toLocaleString(ro,{maximumSignificantDigits:2}),n=[t&&(e.observedDays?F(`callsPerDay`,t,e.observedDays):F(`runsPerDay`,t)),e.lastUsedAt&&F(`lastUsed`,lo(e.lastUsedAt)),e.version&&F(`inVersion`,e.version)].filter(Boolean);return n.length>0&&v.jsx(`div`,{className:`quiet`,children:n.join(` · `)})}function yk({list:e}){return v.jsx(a7,{list:e,size:5,children:e=>e.map((e,t)=>v.jsxs(`div`,{className:`need`,children:[e.other&&v.jsx(B,{to:{about:e.other.id},children:v.jsx(EO,{text:e.other.name})}),e.kind===`TASK`&&e.name&&` · ${e.name}`,v.jsx(`div`,{className:`quoted`,children:v.jsx(_k,{need:e})}),v.jsx(vk,{need:e}),e.doubt&&v.jsx(`div`,{className:`warning`,children:F(`inDoubt`,e.doubt)})]},t))})}function bk({id:e}){let t=R(nl,{of:{id:e}}),n=t.data?.needs.needs.map(e=>({...e,other:e.dataStore}))??[],r=_w(t);return n.length+r.length===0?null:v.jsxs(`section`,{className:`usage`,"aria-label":F(`neededTables`),children:[v.jsx(`h2`,{children:F(`neededTables`)}),v.jsx(s7,{notes:r}),v.jsx(yk,{list:n})]})}var xk=[`TABLE`,`VIEW`,`MATERIALIZED_VIEW`],Sk=5;function Ck({id:e,kind:t}){return[`ENDPOINT`,`API`].includes(t)?v.jsx(bk,{id:e}):v.jsx(wk,{id:e,kind:t})}function wk({id:e,kind:t}){let n=R(L,{of:{id:e}}),r=n.data?.usage,i=_w(n);return!r?.logged&&(!xk.includes(t)||!r&&i.length===0)?null:v.jsxs(`section`,{className:`usage`,"aria-label":F(`usage`),children:[v.jsx(`h2`,{children:F(`usage`)}),v.jsx(s7,{notes:i}),r?.logged&&v.jsx(Tk,{usage:r,now:n.dataUpdatedAt}),r?.logged&&v.jsx(`p`,{children:v.jsx(B,{className:`text-link`,to:_f(e),children:F(`whoRead`)})}),r?.complete&&!r.logged&&v.jsx(`p`,{className:`quiet`,children:F(`notLogged`)}),r&&r.traced.length>0&&v.jsxs(v.Fragment,{children:[v.jsx(`h2`,{children:F(`tracedUse`)}),v.jsx(yk,{list:r.traced})]})]})}function Tk({usage:e,now:t}){let n=function(e,t,n){let r=new Map(n.map(e=>[e.day,e.reads])),i=Math.max(t,...n.map(e=>Date.parse(e.day))),a=[];for(let t=Date.parse(e);t<=i;t+=hk){let e=new Date(t).toISOString().slice(0,10);a.push({day:e,reads:r.get(e)})}return a}(e.from,t,e.days),r=Math.max(1,...e.days.map(e=>e.reads)),i=F(`loggedDays`,e.days.length,n.length),a=e.columns.slice(0,Sk).map(e=>`${e.path} (${e.reads.toLocaleString(ro)})`);return v.jsxs(v.Fragment,{children:[v.jsx(`div`,{className:`days`,role:`img`,"aria-label":i,children:n.map(({day:e,reads:t})=>v.jsx(`i`,{className:t===void 0?`unknown`:``,style:{height:`${100*(t??0)/r}%`},title:`${e}: ${t===void 0?F(`noLog`):t.toLocaleString(ro)}`},e))}),v.jsx(`p`,{className:`quiet`,children:i}),v.jsxs(`dl`,{children:[v.jsx(`dt`,{children:F(`queries`)}),v.jsx(`dd`,{children:e.reads.toLocaleString(ro)}),v.jsx(`dt`,{children:F(`users`)}),v.jsx(`dd`,{children:e.users.toLocaleString(ro)}),e.lastRead&&v.jsxs(v.Fragment,{children:[v.jsx(`dt`,{children:F(`lastRead`)}),v.jsx(`dd`,{children:lo(e.lastRead)})]}),a.length>0&&v.jsxs(v.Fragment,{children:[v.jsx(`dt`,{children:F(`mostRead`)}),v.jsx(`dd`,{children:a.join(`, `)+(e.columns.length>Sk?` ${F(`moreProblems`,e.columns.length-Sk)}`:``)})]})]}),e.readsOfUnknownColumns>0&&v.jsx(`p`,{className:`warning`,children:F(`unknownColumns`,e.readsOfUnknownColumns)})]})}function Ek(e,t=!1){let n=R(_s,{of:e.map(e=>e.id),withDoubts:t},{enabled:e.length>0,refresh:_9});return[new Map(n.data?.health.unhealthy.map(e=>[e.id,e.problems.map(g9)])),n]}function eA({nodes:e,problems:t,inFolder:n=!1,namesakes:r,verdicts:i}){let[a,o,s]=[y7(),T9(),z()];if(e.length===0)return null;let c=ed(e,e=>Eu(e,a)),l=ed(e,e=>[e.owners.join(`, `)]),u=e.some(l.own),d=e.some(e=>e.description),f=[!n&&c.shared,l.shared].filter(Boolean).join(` · `);return v.jsxs(v.Fragment,{children:[v.jsxs(`table`,{className:`nodes stacking`,children:[v.jsx(`thead`,{children:v.jsxs(`tr`,{children:[v.jsx(`th`,{children:F(`name`)}),v.jsx(`th`,{children:F(`kind`)}),d&&v.jsx(`th`,{children:F(`description`)}),u&&v.jsx(`th`,{children:F(`owner`)})]})}),v.jsx(`tbody`,{children:e.map(e=>{let a=e.__typename===`Column`?e:void 0,f=e.__typename===`DataStore`?[...e.tags,...e.columnTags]:e.tags,p=e.__typename===`DataStore`?e.columns.totalCount:0,m=r?.get(e.id)??0,h=i?.get(e.id),g=a?m>0?{...s,kind:`COLUMN`,filter:a.path}:{of:a.dataStore.id,selected:a.id}:{about:e.id},_=a&&m>0?a.path:n?gu(e.name)[1]:Tu(e);return v.jsxs(`tr`,{children:[v.jsxs(`td`,{children:[v.jsxs(`span`,{className:`node`,children:[v.jsx(sw,{kind:xu(e)}),v.jsx(B,{to:g,title:e.name,children:v.jsx(EO,{text:_})}),v.jsx(iw,{sensitivity:l9(f,o)}),v.jsx(x9,{problems:t?.get(e.id)??[]})]}),v.jsx(`small`,{children:m>0?F(`inTables`,m+1):c.own(e)})]}),v.jsx(`td`,{className:`quiet`,children:[e.__typename===`Process`?F(`job`):so(yu(e)),p>0?F(`columnCount`,p):a?.type,h&&F(`probe ${h}`)].filter(Boolean).join(` · `)}),d&&v.jsx(`td`,{children:v.jsx(`span`,{className:`excerpt`,children:td(e.description)})}),u&&v.jsx(`td`,{children:l.own(e)})]},e.id)})})]}),f&&v.jsx(`small`,{children:F(`allRows`,f)})]})}var tA=f.lazy(()=>ld(()=>import(`./code-BZTJvN8k.js`),__vite__mapDeps([6,7]),import.meta.url));function nA({id:e,named:t}){let n=R(Sl,{of:{id:e}}),{line:r}=z(),i=n.data?.node;return i?.__typename===`Process`?v.jsxs(`section`,{className:`definition`,children:[t&&v.jsxs(`h2`,{children:[F(`producers`),` `,v.jsx(B,{to:{about:e},children:i.name}),` `,v.jsx(`small`,{children:i.dialect})]}),v.jsx(mk,{node:i,past:!1}),i.unresolved.length>0&&v.jsx(`p`,{className:`warning`,children:`${F(`unresolved`)}: ${i.unresolved.join(`, `)}`}),i.sql||i.source?v.jsx(f.Suspense,{fallback:v.jsx(i7,{}),children:v.jsxs(`div`,{className:`codes`,children:[i.source&&v.jsx(tA,{title:F(`sourceCode`),...i.source}),i.sql&&v.jsx(tA,{title:F(i.source?`compiledSql`:`sql`),text:i.sql,language:`sql`,job:e,line:Number(r)})]})}):v.jsx(T7,{className:`quiet`,children:F(`noSql`)})]}):v.jsx(s7,{notes:_w(n),busy:n.isLoading})}function rA({store:e}){let t=R(ds,{of:{id:e.id}}),n=t.data?.lineage.nodes.toSorted((e,t)=>e.node.name.localeCompare(t.node.name));return v.jsxs(v.Fragment,{children:[v.jsx(s7,{notes:_w(t),busy:t.isLoading}),n&&[`upstream`,`downstream`].map(r=>{let i=n.filter(e=>e[r]).map(e=>e.node),a=function(e,t,n){let[r,i]=t===`upstream`?[`to`,`from`]:[`from`,`to`];return new Map(n.flatMap(t=>t.probe&&t[r]===e?[[t[i],t.probe]]:[]))}(e.id,r,t.data?.lineage.edges??[]);return v.jsxs(`section`,{children:[v.jsxs(`h2`,{children:[F(r===`upstream`?`madeOf`:`feeds`),` `,v.jsx(w7,{of:i.length})]}),v.jsx(a7,{list:i,children:e=>v.jsx(eA,{nodes:e,verdicts:a})})]},r)}),v.jsx(iA,{title:F(`consumers`),list:e.consumers}),e.storeKind!==`DASHBOARD`&&v.jsx(lk,{id:e.id}),v.jsx(Ck,{id:e.id,kind:e.storeKind})]})}function iA({title:e,list:t}){return t.length===0?null:v.jsxs(`section`,{children:[v.jsxs(`h2`,{children:[e,` `,v.jsx(w7,{of:t.length})]}),v.jsx(a7,{list:t.toSorted((e,t)=>e.name.localeCompare(t.name)),children:e=>v.jsx(`ul`,{children:e.map(e=>v.jsx(`li`,{children:v.jsx(B,{to:{about:e.id},title:e.name,children:Tu(e)})},e.id))})})]})}var aA=30,oA=864e5;function sA({node:e}){let[t]=f.useState(Date.now),n=e=>new Date(t-e*oA).toISOString().slice(0,19)+`Z`,r=R(fs,{of:{id:e.id},since:n(aA)}),i=r.data?.rootCause,a=i?.suspects.flatMap(e=>[e.cause,...e.consequences]).filter(e=>e.kind.startsWith(`CHANGED_`)).toSorted((e,t)=>Date.parse(t.since)-Date.parse(e.since)),o=_w(r);return i&&(i.suspectCount>i.suspects.length||i.suspects.some(e=>e.consequenceCount>e.consequences.length))&&o.push({kind:`cut`,text:F(`moreChanges`)}),v.jsxs(v.Fragment,{children:[v.jsx(`p`,{className:`links`,children:[1,7,aA].map(t=>v.jsx(B,{to:{of:e.id,at:n(t),compare:!0},children:F(`compareDays`,t)},t))}),v.jsxs(`section`,{children:[v.jsx(`h2`,{children:F(`changesUpstream`,aA)}),v.jsx(s7,{notes:o,busy:r.isLoading}),a?.length===0&&v.jsx(T7,{className:`quiet`,children:F(`noneKnown`)}),v.jsx(`ul`,{className:`history-list`,children:a?.map((e,t)=>v.jsxs(`li`,{children:[v.jsx(`time`,{dateTime:e.since,children:lo(e.since)}),v.jsxs(`span`,{children:[v.jsx(B,{to:{about:e.node.id},children:Tu(e.node)}),` `,e.evidence,` `,v.jsx(wf,{finding:e})]})]},t))})]})]})}function cA({node:e,isWhole:t}){let[n,r]=gu(e.name),i=R(hc,{of:{id:e.id},at:null}).data?.runs,a=i!==void 0&&i.runs.length+i.writes.length+i.tests.length>0,o=e.tags.filter(e=>e.name!==`lineage-incomplete`&&(e.name!==`title`||e.value!==r)),s=e.tags.find(e=>e.name===hw),c=w9()!==void 0&&e.__typename===`DataStore`&&!e.deletedAt&&!e.restricted,l=e.__typename===`DataStore`&&_D(vD(e)),u=y7()&&e.region,d=e.__typename===`DataStore`,f=R(ls,{of:{id:e.id}},{enabled:d}),p=R(us,{of:{id:e.id}},{enabled:d}),m=f.data?.node,h=function(e,t){let n=({name:e,column:t})=>`${e} ${t?.toLowerCase()??``}`,r=new Map(t.map(e=>[n(e),e.passed?`passed`:`failed`])),i=new Set(e.map(n)),a=t.filter(e=>!i.has(n(e))).map(({name:e,column:t})=>({name:e,column:t,kind:null,columns:t?[t]:[],arguments:[],sql:null}));return[...e,...a].map(e=>({...e,label:e.kind??e.name,outcome:r.get(n(e))??`unknown`}))}(m&&`tests`in m?m.tests:[],p.data?.runs.tests??[]);return ED(r),v.jsxs(v.Fragment,{children:[v.jsxs(`div`,{className:`heading`,children:[v.jsxs(`div`,{children:[v.jsxs(`h1`,{children:[v.jsx(sw,{kind:xu(e),size:20}),` `,r]}),v.jsx(`p`,{className:`quiet`,children:[e.__typename===`Process`&&yu(e)===`UNKNOWN`?F(`job`):so(yu(e)),l,n.replace(/[./]$/,``),!e.restricted&&e.namespace,u].filter(Boolean).join(` · `)})]}),v.jsxs(B,{className:`action primary`,to:{of:e.id},children:[v.jsx(va,{size:14,"aria-hidden":`true`}),` `,F(`lineage`)]}),v.jsx(B,{className:`action`,to:{of:e.id,table:`down`,change:`DROP`},children:F(`impact`)}),!e.restricted&&v.jsx(uA,{node:e,hasFlags:c})]}),e.deletedAt&&v.jsx(`p`,{className:`notice`,children:`${F(`deleted`)}: ${lo(e.deletedAt)}`}),e.restricted&&v.jsx(`p`,{children:F(`restrictedHint`)}),v.jsx(sC,{node:e}),!e.restricted&&v.jsx(lA,{node:e,runs:i,isWhole:t}),v.jsx(bO,{text:e.description}),e.__typename===`Process`&&v.jsx(eE,{id:e.id}),!e.deletedAt&&v.jsx(xT,{id:e.id}),s&&v.jsxs(`p`,{className:`notice`,role:`note`,children:[v.jsx(`b`,{children:F(`incomplete`)}),` `,s.value]}),v.jsx(bD,{node:e,tags:o}),c&&v.jsx(_E,{node:e}),v.jsx(pE,{node:e,editable:!e.restricted}),t&&v.jsx(s7,{notes:_w(f,p)}),v.jsx(dA,{sections:function(e,t,n){let r=[],i=(e,t,n,i)=>{n&&r.push({key:e,title:i?`${F(t)} ${i}`:F(t),content:n})},a=e.__typename===`DataStore`?e.partitions.nodes:[];if(e.__typename===`DataStore`){let{id:t,columns:r,producers:a}=e;i(`columns`,`columns`,r.totalCount>0&&v.jsx(ak,{id:t,isWritten:a.length>0,tests:n}),r.totalCount),i(`sql`,`code`,a.length>0&&v.jsx(a7,{list:a,size:3,children:e=>e.map(e=>v.jsx(nA,{id:e.id,named:!0},e.id))})),i(`tests`,`tests`,n.length>0&&v.jsx(ek,{tests:n}),n.length),i(`use`,`inputsAndReaders`,v.jsx(rA,{store:e}))}else e.__typename===`Process`&&(i(`sql`,e.sql||e.source?`code`:`task`,v.jsx(nA,{id:e.id,named:!1})),i(`use`,`readsAndWrites`,e.reads.length+e.writes.length>0&&v.jsxs(v.Fragment,{children:[v.jsx(iA,{title:F(`reads`),list:e.reads}),v.jsx(iA,{title:F(`writes`),list:e.writes})]})),i(`plan`,`operators`,e.plan.length>0&&v.jsx(uD,{process:e.id,plan:e.plan})));return i(`runs`,`runsTab`,(t||a.length>0)&&v.jsxs(v.Fragment,{children:[t&&v.jsx(gT,{id:e.id,chart:e.__typename===`Process`},e.id),a.length>0&&v.jsxs(`section`,{children:[v.jsx(`h2`,{children:F(`partitions`)}),a.map((e,t)=>v.jsx(`div`,{children:e.name},t))]})]})),i(`history`,`history`,!e.deletedAt&&!e.restricted&&v.jsx(sA,{node:e})),i(`sources`,`reportedBy`,!e.restricted&&v.jsx(mD,{node:e,editable:!0,always:!0})),r}(e,a,h)})]})}function lA({node:e,runs:t,isWhole:n}){let[r,i]=[t?.runs[0],t?.writes[0]],a=e.__typename===`DataStore`?e.url:null,o=e.__typename===`DataStore`?e.producers.find(Tf):void 0,s=(R(Sl,{of:{id:o?.id??``}},{enabled:o!==void 0}).data?.node)?.tags.filter(e=>e.value&&!e.from&&e.name!==`lineage-incomplete`)??[],{names:c,ofJobs:l}=TD(e),u=c.map(e=>v.jsx(B,{to:{find:`*`,owner:e},children:e},e));l&&u.push(v.jsx(`small`,{children:F(`ownerOfJob`)},``));let d=[[`owner`,u.length>0?u:F(n?`noOwner`:`notKnown`)],[`environment`,bu(e)],[`lastRun`,r&&`${so(r.state)} · ${co(r.endedAt??r.startedAt)}`],[`lastWritten`,i&&co(i.time)],[`due`,t?.due&&v.jsx(`span`,{title:t.due.why,children:co(t.due.time)})],[`changed`,e.updatedAt&&v.jsxs(v.Fragment,{children:[co(e.updatedAt),` `,v.jsx(Cf,{id:e.id,time:e.updatedAt})]})],[`link`,a&&wD(a)?v.jsxs(`a`,{href:a,target:`_blank`,rel:`noreferrer`,children:[a,` `,v.jsx(vr,{size:12,"aria-hidden":`true`})]}):a]];return v.jsxs(`dl`,{className:`facts`,children:[d.filter(([,e])=>e).map(([e,t])=>v.jsxs(`div`,{children:[v.jsx(`dt`,{children:F(e)}),v.jsx(`dd`,{children:t})]},e)),s.map(({name:e,value:t},n)=>v.jsxs(`div`,{children:[v.jsx(`dt`,{children:e}),v.jsx(`dd`,{children:t})]},n))]})}function uA({node:e,hasFlags:t}){return v.jsxs(cx,{children:[v.jsxs(ux,{className:`action`,children:[v.jsx(_r,{size:14,"aria-hidden":`true`}),` `,F(`actions`)]}),v.jsx(mx,{children:v.jsx(gx,{className:`popover pane actions`,sideOffset:6,align:`end`,"aria-label":F(`actions`),children:v.jsx(pO,{node:e,hasFlags:t})})})]})}function dA({sections:e}){let{tab:t}=z(),n=e.find(e=>e.key===t)??e[0];return n?v.jsxs(f5,{value:n.key,onValueChange:e=>df({tab:e},!0),children:[v.jsx(m5,{className:`tabs`,"aria-label":F(`details`),children:e.map(e=>v.jsx(g5,{value:e.key,children:e.title},e.key))}),e.map(e=>v.jsx(v5,{value:e.key,className:`tab`,children:e.content},e.key))]}):null}function fA({brief:e=!1}){return(R(eu,{}).data?.regions.flatMap(e=>e.sources??[])??[]).map(({name:t,description:n},r)=>n&&v.jsxs(`section`,{className:`overview`,children:[v.jsx(`h2`,{children:t}),e?v.jsxs(`p`,{className:`description`,children:[td(n),` … `,v.jsx(B,{to:{browse:`DATASTORE`},children:F(`showAll`)})]}):v.jsx(bO,{text:n})]},r))}function pA({kind:e,tiles:t}){return t.length===0?null:v.jsx(`ul`,{className:`folders`,children:t.map(({path:t,count:n})=>v.jsx(`li`,{children:v.jsxs(B,{to:nu(e,t),children:[v.jsx(ti,{size:15,"aria-hidden":`true`}),` `,v.jsx(EO,{text:t.at(-1)||`–`}),v.jsx(w7,{of:n})]})},t.at(-1)))})}var mA=24,hA=200,gA=e=>e.reduce((e,{count:t})=>e+t,0);async function _A(e){let{browse:t}=await vd(is,{kind:`DATASTORE`,path:e.path,first:hA}),n=t.nodes.flatMap(({name:t,count:n,node:r})=>r?[]:{path:[...e.path,t],count:n});return t.totalCount<=hA&&2*gA(n)>e.count?n:[e]}async function vA(e){let t=e;for(let e of[1,2]){if(t.filter(t=>t.path.length===e).length>mA)break;t=(await Promise.all(t.map(t=>t.path.length===e?_A(t):[t]))).flat()}return t}function yA({servers:e}){let{data:t=e,isLoading:n}=en({queryKey:[`schemas`,e],queryFn:()=>vA(e)});return n?v.jsx(i7,{}):[...Su(t,e=>JSON.stringify(e.path.slice(0,-1)))].sort(([,e],[,t])=>gA(t)-gA(e)).map(([e,t])=>{let n=t[0].path.slice(0,-1);return v.jsxs(`section`,{children:[n.length>0&&v.jsxs(`h2`,{children:[v.jsx(B,{to:nu(`DATASTORE`,n),children:n.at(-1)||`–`}),` `,n.length>1&&v.jsx(`small`,{children:n[0]})]}),v.jsx(pA,{kind:`DATASTORE`,tiles:t})]},e)})}function bA({kind:e,path:t}){let[n,r]=eT([e,t],200),i=R(as,{kind:e,path:t,first:n},{keep:!0,refresh:e=>ou(e?.browse.doubts)}),a=i.data?.browse,o=a?.nodes.flatMap(e=>e.node??[])??[],[s,c]=Ek(o),l=t.at(-1)??F(`tree ${e}`);if(ED(l),i.error&&!a)return v.jsx(o7,{error:i.error,retry:()=>void i.refetch()});if(!a)return v.jsx(i7,{});let u=a.nodes.flatMap(({name:e,count:n,node:r})=>r?[]:{path:[...t,e],count:n}),d=e===`DATASTORE`&&t.length===0&&!i.isPlaceholderData;return v.jsxs(v.Fragment,{children:[v.jsxs(`div`,{children:[t.length>0&&v.jsx(xA,{kind:e,path:t.slice(0,-1)}),v.jsx(`h1`,{children:l||`–`})]}),v.jsx(s7,{notes:_w(i,c),busy:i.isPlaceholderData}),a.totalCount===0&&a.complete&&v.jsx(`p`,{className:`quiet`,children:F(`emptyFolder`)}),d&&v.jsx(fA,{}),d?v.jsx(yA,{servers:u}):v.jsx(pA,{kind:e,tiles:u}),v.jsx(eA,{nodes:o,problems:s,inFolder:!0}),v.jsx(tT,{left:a.totalCount-a.nodes.length,length:n,grow:r})]})}function xA({kind:e,path:t}){return v.jsxs(`p`,{className:`breadcrumbs`,children:[v.jsx(B,{to:nu(e,[]),children:F(`tree ${e}`)}),t.map((n,r)=>v.jsxs(f.Fragment,{children:[` / `,v.jsx(B,{to:nu(e,t.slice(0,r+1)),children:n||`–`})]},r))]})}var SA=({reason:e,path:t})=>t.reduce((e,t)=>`path`in t?e.replaceAll(`${t.name}#${t.path}`,()=>wu(t.name,t.path)):e,e);function CA({text:e,number:t,estimated:n},r,i){let a=t===null?e:function(e,t,n){switch(t){case`PERCENT`:return e.toLocaleString(n,{style:`percent`,maximumFractionDigits:1});case`SECONDS`:return e<10?`${e.toLocaleString(n,{maximumFractionDigits:2})}s`:nT(e*1e3);case`TIME`:return new Date(e*1e3).toLocaleString(n,{dateStyle:`medium`,timeStyle:`short`,hourCycle:`h23`});default:return e.toLocaleString(n,Math.abs(e)<1?{maximumSignificantDigits:2}:{maximumFractionDigits:2})}}(t,r,i);return a===null?`–`:n?`~${a}`:a}function wA({columns:e,rows:t},n){return e.map((e,t)=>({...e,index:t})).filter(({key:e})=>e!==`column_names`).filter(({key:e,index:r})=>e===n||t.some(e=>(e=>(e?.text??e?.number??null)!==null)(e.cells[r])))}function TA(e,t,n){let r=n!==`TEXT`;return e.sort===t?e.descending===r?{sort:t,descending:!r}:{sort:``,descending:!1}:{sort:t,descending:r}}var EA=e=>e.__typename===`Column`?[e.dataStore.id]:e.__typename===`DataStore`?[e.id]:[];function ej(e,t){let n=[...new Set([...t,e].flatMap(EA))],r=n.length>1?n:[];return e.__typename===`Column`?{of:e.dataStore.id,selected:e.id,trail:r}:{of:e.id,trail:r}}var tj=e=>e.map(e=>{let[t=``,...n]=e.split(`=`);return{name:t,value:n.join(`=`)}});function nj({columns:e,rows:t}){let n=({text:t,number:n},r)=>n===null?t??``:e[r]?.type===`TIME`?new Date(n*1e3).toISOString():String(n);return[[`kind`,`namespace`,`name`,...e.map(e=>e.key),`estimated`,`reason`,`owners`,`path`],...t.map(t=>[t.kind,t.namespace??``,t.name,...t.cells.map(n),(t=>e.filter((e,n)=>t.cells[n]?.estimated).map(e=>e.key))(t).join(` `),t.reason,t.node?.owners.join(`, `)??``,t.path.map(e=>e.name+(`path`in e?`#`+e.path:``)).join(` → `)])]}var rj=oo({namespace:[`Namespace`,`名前空間`,`命名空间`],otherFigures:[`Other figures`,`その他の指標`,`其他指标`],understood:[`Written tables with known inputs and no doubts`,`ソースが判明し疑義のない書き込み先テーブル`,`来源明确且无疑点的被写入表`],notAll:[`in what could be checked`,`（確認できた範囲）`,`（限于已检查的部分）`],keptDays:[`all days that are kept`,`保持されているすべての日`,`保留的所有日期`],lastDays:[`last {0} {day|days}`,`過去 {0} 日間`,`过去 {0} 天`],figuresWithout:[`Without region {0}:`,`リージョン {0} を除く:`,`不含区域 {0}：`],certain:[`traced`,`追跡済み`,`已追踪`],possible:[`possible`,`可能性あり`,`可能`],lookForMore:[`Look for more personal data`,`ほかの個人データを探す`,`查找更多个人数据`],untick:[`Clear a checkbox to exclude that column. It will not get the tag or pass it downstream.`,`チェックを外したカラムは例外になり、タグは付かず、下流にも伝わりません。`,`取消勾选即设为例外：该字段不会获得标签，也不会向下游传递。`],suggestions:[`Judging by their names or descriptions, these columns may also hold personal data. Select the ones that do.`,`名前や説明から、次も個人データの可能性があります。該当するものを選んでください。`,`从名称或描述看，以下字段也可能是个人数据。请勾选确属的字段。`],noSuggestions:[`No other name or description suggests personal data.`,`ほかに個人データらしい名前や説明はありません。`,`没有其他名称或描述像个人数据。`],accept:[`Tag the selected columns`,`選んだカラムにタグを付ける`,`标记勾选的字段`]}),ij=e=>e.replaceAll(`-`,` `);function aj({options:e,kinds:t,children:n,status:r}){let i=z(),[a,o]=f.useState(i.options.length>0),s=tj(i.options).find(e=>e.name===`days`)?.value??e.find(e=>e.name===`days`)?.default,c=t.find(e=>e.name===i.kind);return v.jsxs(`div`,{className:`selection`,children:[v.jsxs(`div`,{className:`fields`,children:[(t.length>1||i.kind)&&v.jsxs(`label`,{children:[F(`kind`),v.jsxs(`select`,{value:i.kind,onChange:e=>df({kind:e.target.value}),children:[v.jsx(`option`,{value:``,children:F(`all`)}),i.kind&&!c&&v.jsx(`option`,{value:i.kind,children:ij(i.kind)}),t.map(e=>v.jsx(`option`,{value:e.name,children:ij(e.name)},e.name))]})]}),[`owner`,`namespace`].filter(e=>i[e]||e===(i.report===`owners`?`namespace`:`owner`)).map(e=>v.jsxs(`label`,{children:[e===`owner`?F(`owner`):rj(`namespace`),v.jsx(cj,{type:`search`,value:i[e],placeholder:F(`all`),apply:t=>df({[e]:t})})]},e)),n]}),e.length>0&&v.jsxs(`details`,{className:`options`,open:a,onToggle:e=>o(e.currentTarget.open),children:[v.jsxs(`summary`,{children:[v.jsx(`span`,{children:F(`options`)}),` `,s&&v.jsx(`small`,{children:s===`all`?rj(`keptDays`):rj(`lastDays`,Number(s))})]}),v.jsx(`div`,{className:`fields`,children:e.map(e=>v.jsx(sj,{option:e},e.name))})]}),r,c&&v.jsx(`p`,{className:`quiet kind`,children:c.description})]})}function oj(){let{tag:e}=z(),{definitions:t=[],levels:n=[]}=w9()??{},r=t.map(e=>e.name);return r.length===0&&!e?null:v.jsxs(`label`,{children:[F(`tag`),v.jsxs(`select`,{value:e,onChange:e=>df({tag:e.target.value}),children:[v.jsx(`option`,{value:``,children:F(`all`)}),[...new Set([...r,...n,e])].filter(Boolean).map(e=>v.jsx(`option`,{children:e},e))]})]})}function sj({option:{name:e,description:t,choices:n,default:r}}){let{options:i}=z(),a=tj(i).find(t=>t.name===e)?.value??r,o=t=>{let n=i.filter(t=>!t.startsWith(`${e}=`));df({options:t===``||t===r?n:[...n,`${e}=${t}`]})};return v.jsxs(`label`,{title:t,children:[ij(e),n.length>0?v.jsx(`select`,{value:a,onChange:e=>o(e.target.value),children:n.map(e=>v.jsx(`option`,{children:e},e))}):v.jsx(cj,{type:`number`,min:0,value:a===`all`?``:a,placeholder:F(`all`),apply:o})]})}function cj({value:e,apply:t,...n}){let[r,i]=f.useState(null),a=n=>{i(null),n.trim()!==e&&t(n.trim())};return v.jsx(`input`,{...n,value:r??e,onChange:e=>n.type===`search`&&e.target.value===``?a(``):i(e.target.value),onBlur:e=>a(e.target.value),onKeyDown:e=>e.key===`Enter`&&a(e.currentTarget.value)})}var lj=[`TABLE`,`VIEW`,`COLUMN`,`JOB`,`TOPIC`,`FILE`,`DASHBOARD`,`METRIC`,`PAGE`,`ENDPOINT`];function uj(){let e=z(),t=e.find===`*`?``:e.find,n=bw(t),r=e.tag||n.tag,i={...n,...function(e,t){return e===`COLUMN`||e===`JOB`?{kinds:[e===`JOB`?`PROCESS`:e],type:null}:{kinds:e||!t?[`DATASTORE`,`PROCESS`]:null,type:e||null}}(e.kind||(n.type??``).toUpperCase(),n.text!==``||r!==null),owner:e.owner||n.owner,tag:r},[a,o]=eT([i,e.unhealthy,e.filter],e.unhealthy||e.filter?1e3:100),s=R(os,{...i,first:a,counted:!0},{keep:!0,refresh:e=>e?.search.indexing?3e3:0}),c=s.data?.search,l=c?.edges.map(e=>e.node)??[],u=new Map(c?.edges.map(e=>[e.node.id,e.namesakes])),[d,f]=Ek(l,e.unhealthy);ED(t,F(`searchResults`));let p=l.filter(t=>!e.filter||`path`in t&&t.path.toLowerCase()===e.filter.toLowerCase()),m=p.filter(t=>!e.unhealthy||d.has(t.id)),{first:h,unseen:g}=u9(m,r),_=e.unseen?[...h,...g]:h,y=_w(s,f);c?.indexing&&y.push({kind:`cut`,text:F(`indexing`)}),e.unhealthy&&c?.pageInfo.hasNextPage&&y.push({kind:`cut`,text:F(`checkedFirst`,a)}),p.length<l.length&&y.push({kind:`info`,text:F(`otherNames`,l.length-p.length),action:()=>df({filter:``})}),y.push(...wE(e,g.length,g.length>0,df));let b=s.isPlaceholderData||e.unhealthy&&f.isLoading,x=e.unhealthy||e.filter!==``,S=S7().length>0,C=x?c?.pageInfo.hasNextPage?null:m.length:c?.totalCount??null;return v.jsxs(v.Fragment,{children:[v.jsx(`h1`,{children:F(`searchResults`)}),v.jsx(dj,{typed:t,found:l.flatMap(e=>e.__typename===`DataStore`?e.storeKind:[])}),v.jsx(s7,{notes:y,busy:b}),!c&&(s.error?v.jsx(o7,{error:s.error,retry:()=>void s.refetch()}):v.jsx(i7,{})),c&&!b&&v.jsx(`p`,{className:`quiet`,role:`status`,children:C===null||S?F(`atLeastMatches`,C??m.length):F(`matches`,C)}),c&&c.similar.length>0&&v.jsx(`p`,{className:`warning`,children:F(`nearNames`)}),v.jsx(eA,{nodes:_.length>0?_:c?.similar??[],problems:d,namesakes:u}),c?.pageInfo.hasNextPage&&v.jsx(tT,{left:c.totalCount?c.totalCount-l.length:null,length:a,grow:o})]})}function dj({typed:e,found:t}){let n=z();return v.jsxs(`div`,{className:`fields`,children:[v.jsxs(`label`,{children:[F(`words`),v.jsx(cj,{type:`search`,value:e,apply:e=>df({find:e||`*`,filter:``})})]}),v.jsxs(`label`,{children:[F(`kind`),v.jsxs(`select`,{value:n.kind,onChange:e=>df({kind:e.target.value,filter:``}),children:[v.jsx(`option`,{value:``,children:F(`all`)}),[...new Set([...lj,...t,n.kind])].filter(Boolean).map(e=>v.jsx(`option`,{value:e,children:e===`JOB`?F(`job`):so(e)},e))]})]}),v.jsxs(`label`,{children:[F(`owner`),v.jsx(cj,{type:`search`,value:n.owner,placeholder:F(`all`),apply:e=>df({owner:e})})]}),v.jsxs(`label`,{children:[F(`tag`),v.jsx(cj,{type:`search`,value:n.tag,placeholder:F(`all`),apply:e=>df({tag:e})})]}),v.jsxs(`label`,{children:[v.jsx(`input`,{type:`checkbox`,checked:n.unhealthy,onChange:e=>df({unhealthy:e.target.checked})}),F(`onlyProblems`)]})]})}var fj=40,pj=360;function mj({storageKey:e,standard:t}){try{return Number(localStorage.getItem(e))||t}catch{return t}}function hj(e,t,n=0){let{side:r,storageKey:i,standard:a,narrowest:o}=e,s=()=>Math.max(o,innerWidth-pj),c=e=>Math.round(Math.max(o,Math.min(s(),e))),[l,u]=f.useState(),d=l??c(Math.max(mj(e),n)),p=e=>{u(c(e));try{localStorage.setItem(i,String(c(e)))}catch{}};return[d,v.jsx(`div`,{role:`separator`,"aria-orientation":`vertical`,"aria-label":t,"aria-valuenow":d,"aria-valuemin":o,"aria-valuemax":s(),tabIndex:0,onKeyDown:e=>{let t=r===`left`?fj:-40,n={ArrowLeft:d-t,ArrowRight:d+t,Home:o,End:s()}[e.key];n!==void 0&&(e.preventDefault(),p(n))},onDoubleClick:()=>p(a),onPointerDown:e=>e.currentTarget.setPointerCapture(e.pointerId),onPointerMove:e=>e.currentTarget.hasPointerCapture(e.pointerId)&&p((e=>r===`left`?e:innerWidth-e)(e.clientX))})]}var gj={side:`right`,storageKey:`paneWidth`,standard:360,narrowest:280};function _j({label:e,wide:t,children:n}){let[r,i]=hj(gj,F(`paneWidth`),t?innerWidth/2:0);return v.jsxs(`aside`,{className:`side`,"aria-label":e,style:{"--width":`${r}px`},children:[i,v.jsx(`div`,{className:`pane`,tabIndex:-1,ref:tf,children:n})]})}var vj={side:`left`,storageKey:`treeWidth`,standard:300,narrowest:200};function yj({place:e}){let[t,n]=hj(vj,F(`treeWidth`));return v.jsxs(`nav`,{className:`side browse`,"aria-label":F(`browse`),style:{"--width":`${t}px`},children:[v.jsxs(`div`,{className:`tree`,onKeyDown:bj,children:[v.jsx(`button`,{className:`skip`,onClick:()=>document.querySelector(`article`)?.focus(),children:F(`skipTree`)}),v.jsx(`div`,{className:`kinds`,children:[`DATASTORE`,`PROCESS`].map(t=>v.jsx(B,{to:nu(t,[]),"aria-current":t===e.kind,children:F(`tree ${t}`)},t))}),v.jsx(Ej,{path:[],place:e,width:t},e.kind)]}),n]})}function bj(e){let t=e.target.closest(`.folder, .leaf`),n=[...e.currentTarget.querySelectorAll(`.folder, .leaf`)],r=t?.querySelector(`button`);if(!(e.altKey||e.metaKey||!e.key.startsWith(`Arrow`))){if(e.preventDefault(),e.key===`ArrowDown`||e.key===`ArrowUp`){let r=n[(t?n.indexOf(t):-1)+(e.key===`ArrowDown`?1:-1)];(r?.querySelector(`a`)??r)?.focus()}else r?.ariaExpanded===String(e.key===`ArrowLeft`)&&r.click()}}var xj=e=>e?.scrollIntoView({block:`nearest`}),Sj=500,[Cj,wj,Tj]=[13,14,64];function Ej({path:e,place:t,width:n}){let r=R(is,{kind:t.kind,path:e,first:Sj},{refresh:e=>ou(e?.browse.doubts)}),{nodes:i=[],totalCount:a=0}=r.data?.browse??{},o=y7(),s=n-Tj-wj*e.length,c=f.useMemo(()=>function(e,t){let n=e.filter(e=>tw(e,Cj)>t),r=vC(n,e=>tw(e,Cj)<=t);return new Map(n.map(e=>[e,nw(r.get(e)??e,t,Cj)]))}(r.data?.browse.nodes.map(e=>e.name)??[],s),[r.data,s]);return v.jsxs(v.Fragment,{children:[(e.length===0||r.error)&&v.jsx(s7,{notes:_w(r),busy:r.isLoading}),v.jsxs(`ul`,{children:[i.map(({name:r,count:s,node:l},u)=>l?v.jsx(`li`,{children:v.jsxs(B,{className:`leaf`,to:{about:l.id},title:r,"aria-label":c.has(r)?r:void 0,"aria-current":l.id===t.node&&`page`,ref:l.id===t.node?xj:void 0,children:[v.jsx(sw,{kind:l.__typename===`DataStore`?l.storeKind:`JOB`,size:14}),v.jsx(`span`,{children:c.get(r)??r}),o&&(e=>[e-1,e+1].some(t=>i[t]?.node&&i[t].name===i[e].name))(u)&&v.jsx(`small`,{children:l.region})]})},l.id):v.jsx(eM,{path:[...e,r],count:s,place:t,alone:a===1,width:n},r)),a>i.length&&v.jsx(`li`,{children:v.jsx(B,{className:`leaf`,to:nu(t.kind,e),children:F(`more`,a-i.length)})})]})]})}function eM({path:e,count:t,place:n,alone:r,width:i}){let a=iu(n.path,e),[o,s]=f.useState({open:a||r,onTheWay:a});o.onTheWay!==a&&s({open:o.open||a,onTheWay:a});let c=e.at(-1),l=e.length===1?gD(vD({platform:null,namespace:c})):void 0,u=o.open?tr:rr,d=a&&n.path.length===e.length&&!n.node;return v.jsxs(`li`,{children:[v.jsxs(`div`,{className:`folder`,children:[v.jsx(`button`,{"aria-expanded":o.open,"aria-label":c||`–`,onClick:()=>s({open:!o.open,onTheWay:a}),children:v.jsx(u,{size:14,"aria-hidden":`true`})}),v.jsxs(B,{to:nu(n.kind,e),title:c,"aria-current":d&&`page`,ref:d?xj:void 0,children:[l?.name&&v.jsx(`b`,{children:l.name}),v.jsx(`span`,{children:(l?pu(c):c)||`–`}),v.jsx(w7,{of:t})]})]}),o.open&&v.jsx(Ej,{path:e,place:n,width:i})]})}function tM(){let e=z(),t=R(Sl,{of:{id:e.about}},{enabled:e.about!==``}),n=e.about?t.data?.node:void 0,r=n?.__typename===`Process`,i=R(tu,{of:{id:e.about}},{enabled:r}).data?.node?.facets?.task,a=r&&i?.file;f.useEffect(()=>{n?.__typename===`Column`?df({about:n.dataStore.id,tab:`columns`,filter:n.path},!0):n&&_o(n)},[n]);let o=e.browse===`PROCESS`||_7(e.about)?`PROCESS`:`DATASTORE`,s=n?au(n,typeof a==`string`?a:``):ru(e),c={kind:o,path:s,node:e.about};return v.jsxs(`main`,{className:`catalog`,children:[v.jsx(yj,{place:c}),v.jsx(`article`,{className:`pane`,tabIndex:-1,ref:tf,children:e.find?v.jsx(uj,{}):e.about?t.error&&!n?v.jsx(o7,{error:t.error,retry:()=>void t.refetch()}):n===null?v.jsx(T7,{className:`empty`,children:F(`notFound`)}):!n||n.__typename===`Column`?v.jsx(i7,{}):v.jsxs(v.Fragment,{children:[v.jsx(s7,{notes:_w(t)}),v.jsx(cA,{node:n,isWhole:!t.data?.warning})]}):v.jsx(bA,{kind:o,path:s})},e.about||(e.find?`find`:e.folder.join(` `)))]})}var nM=matchMedia(`(prefers-color-scheme: dark)`);function rM(){try{return localStorage.getItem(`theme`)}catch{return null}}var iM=(e=rM()??(nM.matches?`dark`:`light`))=>{document.documentElement.dataset.theme=e};iM(),nM.addEventListener(`change`,()=>iM());function aM(){let e=document.documentElement.dataset.theme===`dark`?`light`:`dark`;iM(e);try{localStorage.setItem(`theme`,e)}catch{}}var oM=f.lazy(()=>ud(()=>import(`./platform-Dy4LTQEH.js`).then(e=>()=>({default:e.Platform})),__vite__mapDeps([8,9,10,11,12]),import.meta.url)),sM=f.lazy(()=>ud(()=>import(`./lineage-8BYdQbLE.js`).then(e=>()=>({default:e.Lineage})),__vite__mapDeps([13,10,9,11,14,15,16,17]),import.meta.url)),cM=f.lazy(()=>ud(()=>import(`./affected-BJJIjuYx.js`).then(e=>()=>({default:e.Affected})),__vite__mapDeps([18,19,14,16,15,9]),import.meta.url)),lM=f.lazy(()=>ud(()=>import(`./deadlines-COmf6Og5.js`).then(e=>()=>({default:e.Deadlines})),__vite__mapDeps([20,21,22,23]),import.meta.url)),uM=f.lazy(()=>ud(()=>import(`./reports-BtpuJ6_5.js`).then(e=>()=>({default:e.Reports})),__vite__mapDeps([24,16,12,11]),import.meta.url)),dM=f.lazy(()=>ud(()=>import(`./table-N4mBIfo8.js`).then(e=>()=>({default:e.LineageTable})),__vite__mapDeps([25,19,16,15,9]),import.meta.url)),fM=f.lazy(()=>ud(()=>import(`./incidents-DT1FTgkm.js`).then(e=>()=>({default:e.Incidents})),__vite__mapDeps([26,1,2,27]),import.meta.url)),pM=f.lazy(()=>ud(()=>import(`./operations-DSh35oA6.js`).then(e=>()=>({default:e.Operations})),__vite__mapDeps([28,27,1,2,22,23,5,4]),import.meta.url));function mM(e){return e.report?v.jsx(uM,{}):e.deadline?v.jsx(lM,{}):e.incidents?v.jsx(fM,{}):e.operations?v.jsx(pM,{}):e.about||e.browse||e.find?v.jsx(tM,{}):e.of?e.table===`down`?v.jsx(cM,{}):e.table?v.jsx(dM,{}):v.jsx(sM,{}):null}var hM=[{name:`browse`,Icon:Er,open:()=>yf({browse:`DATASTORE`})},{name:`incidents`,Icon:ia,open:()=>yf({incidents:!0})},{name:`deadlines`,Icon:gn,open:()=>mf(`*`)},{name:`reports`,Icon:lr,open:()=>xf(`*`)},{name:`operations`,Icon:Ti,open:()=>yf({operations:`cluster`})}];function gM(){let e=z(),t=[`of`,`about`].find(t=>e[t]&&!g7(e[t])),n=t?v.jsx(v7,{field:t,name:e[t],children:mM(e)}):mM(e);return v.jsxs(v.Fragment,{children:[v.jsxs(`header`,{children:[v.jsxs(`a`,{href:location.pathname,className:`logo`,onClick:e=>{!e.metaKey&&!e.ctrlKey&&(e.preventDefault(),Sf())},children:[v.jsx(`svg`,{width:`20`,height:`20`,viewBox:`0 0 32 32`,"aria-hidden":`true`,children:v.jsx(`path`,{d:`M4 8c8 0 8 8 12 8s4-8 12-8M4 24c8 0 8-8 12-8s4 8 12 8`,fill:`none`,stroke:`currentColor`,strokeWidth:`3`,strokeLinecap:`round`})}),`headwater`]}),n&&v.jsx(xw,{}),v.jsx(`span`,{className:`space`}),v.jsx(Cw,{}),hM.filter(({name:e})=>!0).map(({name:e,Icon:t,open:n})=>v.jsxs(`button`,{className:`to-section to-${e}`,onClick:n,"aria-label":F(e),children:[v.jsx(t,{size:16,"aria-hidden":`true`}),` `,v.jsx(`span`,{children:F(e)})]},e)),v.jsx(`a`,{href:`graphiql`,className:`quiet`,children:F(`editor`)}),v.jsx(`select`,{value:ro,onChange:e=>function(e){localStorage.setItem(`language`,e),location.reload()}(e.target.value),"aria-label":F(`language`),children:Object.entries(no).map(([e,t])=>v.jsx(`option`,{value:e,children:t},e))}),v.jsx(`span`,{className:`quiet zone`,title:F(`timesIn`,po),children:po.split(`/`).at(-1).replaceAll(`_`,` `)}),v.jsx(m7,{}),v.jsx(`button`,{onClick:aM,"aria-label":F(`theme`),title:F(`theme`),children:v.jsx(oa,{size:16,"aria-hidden":`true`})}),v.jsx(E5,{})]}),v.jsx(C7,{children:v.jsx(l7,{resetOn:e,children:v.jsx(f.Suspense,{fallback:v.jsx(i7,{}),children:n??v.jsx(oM,{})})})})]})}var _M=new URLSearchParams(location.search).has(`of`)&&ud(()=>import(`./lineage-8BYdQbLE.js`).then(e=>()=>{sM=e.Lineage}),__vite__mapDeps([13,10,9,11,14,15,16,17]),import.meta.url);Promise.allSettled([_M,document.fonts.load(`13px "Inter Variable"`)]).then(()=>Ea.createRoot(document.getElementById(`page`)).render(v.jsx(f.StrictMode,{children:v.jsx(x,{client:xd,children:v.jsx(C9,{children:v.jsx(gM,{})})})})));export{SE as $,r as $i,ff as $n,ws as $r,T7 as $t,eO as A,Cc as Ai,o_ as An,yu as Ar,tC as At,gD as B,so as Bi,hm as Bn,ps as Br,w9 as Bt,CO as C,yc as Ci,u0 as Cn,_u as Cr,tw as Ct,cO as D,Cl as Di,x1 as Dn,xu as Dr,aC as Dt,fO as E,eu as Ei,S1 as En,du as Er,oC as Et,wD as F,fo as Fi,rh as Fn,gu as Fr,iC as Ft,iD as G,di as Gi,sp as Gn,ys as Gr,p9 as Gt,uD as H,oo as Hi,am as Hn,pl as Hr,g9 as Ht,CD as I,co as Ii,oh as In,su as Ir,bS as It,eD as J,pr as Ji,Ef as Jn,gc as Jr,o9 as Jt,aD as K,li as Ki,Cf as Kn,sl as Kr,f9 as Kt,bD as L,lo as Li,ah as Ln,nu as Lr,wS as Lt,nO as M,rs as Mi,Eg as Mn,vu as Mr,rC as Mt,ED as N,_o as Ni,sg as Nn,mu as Nr,nC as Nt,aO as O,lc as Oi,u1 as On,fu as Or,eC as Ot,TD as P,uo as Pi,tg as Pn,pu as Pr,_S as Pt,wE as Q,Et as Qi,vf as Qn,Sl as Qr,w7 as Qt,vD as R,ro as Ri,lh as Rn,ou as Rr,E9 as Rt,wO as S,fl as Si,l0 as Sn,Su as Sr,nw as St,pO as T,vc as Ti,b1 as Tn,bu as Tr,sC as Tt,sD as U,wa as Ui,om as Un,ms as Ur,h9 as Ut,mD as V,po as Vi,fm as Vn,Ec as Vr,_9 as Vt,oD as W,va as Wi,Sp as Wn,tl as Wr,b9 as Wt,CE as X,tn as Xi,of as Xn,uc as Xr,E7 as Xt,tD as Y,N as Yi,B as Yn,dc as Yr,l9 as Yt,TE as Z,en as Zi,bf as Zn,vs as Zr,e9 as Zt,_k as _,cl as _i,gb as _n,wu as _r,mw as _t,ij as a,vl as ai,a7 as an,yf as ar,xT as at,EO as b,os as bi,y0 as bn,ed as br,aw as bt,wA as c,Tl as ci,gx as cn,Ed as cr,nT as ct,tj as d,xl as di,_8 as dn,hd as dr,tT as dt,d as ea,ll as ei,S7 as en,hf as er,_E as et,ej as f,al as fi,b8 as fn,xd as fr,eT as ft,vk as g,Es as gi,Tb as gn,ud as gr,_w as gt,Ck as h,bc as hi,xb as hn,ld as hr,hw as ht,oj as i,gs as ii,s7 as in,pf as ir,eE as it,tO as j,wl as ji,r_ as jn,uu as jr,vS as jt,rO as k,cc as ki,y_ as kn,cu as kr,xS as kt,CA as l,ml as li,mx as ln,_d as lr,rT as lt,fA as m,rl as mi,yb as mn,R as mr,xw as mt,aj as n,t as na,ol as ni,o7 as nn,df as nr,pE as nt,rj as o,hs as oi,C5 as on,xf as or,gT as ot,SA as p,cs as pi,f8 as pn,vd as pr,Tw as pt,rD as q,vr as qi,wf as qn,_c as qr,m9 as qt,cj as r,n as ra,el as ri,i7 as rn,mf as rr,nE as rt,nj as s,bl as si,cx as sn,z as sr,cT as st,_j as t,e as ta,_l as ti,y7 as tn,gf as tr,gE as tt,TA as u,dl as ui,ux as un,md as ur,oT as ut,mk as v,tc as vi,_2 as vn,td as vr,sw as vt,bO as w,fc as wi,_1 as wn,lu as wr,wC as wt,TO as x,ul as xi,s0 as xn,Eu as xr,iw as xt,lk as y,ec as yi,dy as yn,Tu as yr,cw as yt,_D as z,F as zi,vm as zn,Ts as zr,T9 as zt};